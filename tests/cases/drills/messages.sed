# The messages that many cases have. This file owns their wording, and the transcripts only have the name in brackets.
# If you reword one, change it here.
s/\| checking ([0-9]+)-master-eligible \(([0-9]+) nodes\)$/| [checking \1 of \2]/
s/\| starting ([0-9]+)-master-eligible \(([0-9]+) nodes\)$/| [starting \1 of \2]/
s/\| recorded (1 trial|[0-9]+ trials) in drill\.sqlite$/| [recorded \1]/
s/\| recorded (1 trial|[0-9]+ trials) in drill\.sqlite; everything is healed; continue with --resume$/| [recorded \1, resumable]/
s/\| Next: rejoin (workbook|summary|heal) drill\.sqlite$/| [next \1]/
s/\| rejoin: error: interrupted$/| [interrupted]/
s/\| Terminated: healing; waiting until every node is back$/| [signal, waiting]/
s/\| Terminated: healing$/| [signal, healing]/
s/\| (n[0-9]+) also went away; ending the trial$/| [also away \1]/
s/\| ([a-z]+ n[0-9]+: sh: exit 1); trying again for up to ([0-9]+s)$/| [retrying \2] \1/
s/the run ends here, because the cluster is not as it was:/[left worse]/
s/the run ends here, because/[run ends]/
s/; fix that, then run 'rejoin heal' and continue with 'rejoin run --resume'$/ [heal and resume]/
s/; or record that you have dealt with it: rejoin heal RECORDING --done (.*)/ [or --done \1]/
s/reason the collector was killed, or its disk was full$/reason [killed]/
s/polls skipped because the last request was still running$/[skipped]/
s/came back before rejoin started it$/[by itself]/
s/rejoin had to repeat what brings it back$/[repeated]/

# heal
s/\| session ([0-9]+): node (n[0-9]+): ([a-z]+) undone$/| [undone \3 \2, session \1]/
s/\| waiting for (n[0-9]+)$/| [waiting \1]/

# watch
s/\| watching ([0-9]+) nodes; press \^C to stop$/| [watching \1]/
s/\| something is happening$/| [event]/
s/\| the cluster has recovered; still watching$/| [event over]/

# Milliseconds would change with any request.
/^  trial [0-9]+: incident /s/( for [0-9]+\.[0-9])[0-9]{2} s/\1.. s/
/^  incident /s/(T[0-9]{2}:[0-9]{2}:[0-9]{2})\.[0-9]{3}Z/\1Z/
