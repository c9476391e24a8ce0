/* simulate --answer: three nodes without rejoin, for tests/fake/answers.py. Each line of standard
 * input is "NODE cut|stop|start" or "NODE METHOD PATH [BODY]", and gets one line: for a request,
 * its status and its body. Nodes count from 0. */
#include "tests/sim/sim.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LONGEST_ANSWER_US (5 * US_PER_S) /* After this time, the status is 0. */

static void pass(int64_t us)
{
	world_touch();
	world_advance(sim->world.now_us + us);
}

static void change_node(int node, const char *verb)
{
	if (str_same(verb, "cut"))
		sim->world.nodes[node].is_cut = true;
	else if (str_same(verb, "stop"))
		sim->world.nodes[node].is_up = false;
	else
		world_start_node(node);
	pass(US_PER_S);
	puts("done");
}

static void print_answer(struct request *request)
{
	str_auto struct str body = STR_INIT;
	int status = 0, progress = 0;

	request->progress = &progress;
	for (; !status && request->waited_us < LONGEST_ANSWER_US; request->waited_us += RETRY_US) {
		str_clear(&body);
		status = answers_respond(request, &body);
		pass(RETRY_US);
	}
	printf("%d %s\n", status, body.n ? body.s : "");
	request->progress = NULL;
}

int console_serve(void)
{
	char line[4096];

	sim->scenario = (struct scenario){
		.n_nodes = 3, .n_eligible = 3, .boot_us = US_PER_MS, .fault = "", .target = ""};
	world_begin();
	while (fgets(line, sizeof line, stdin)) {
		char *rest = line;
		struct request request = {.node = atoi(strsep(&rest, " "))};

		request.method = strsep(&rest, " \n");
		request.path = strsep(&rest, " ");
		request.body = strsep(&rest, "\n");
		if (request.body)
			print_answer(&request);
		else
			change_node(request.node, request.method);
	}
	return 0;
}
