cluster: {home: es, nodes: 3}
nowhere.zzzzzz: 1
