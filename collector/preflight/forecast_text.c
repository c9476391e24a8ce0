#include "collector/preflight/forecast_text.h"
#include "collector/cluster/ask.h"
#include "lib/clock.h"
#include "lib/json.h"
#include "lib/mem.h"
#include <string.h>

#define LIMIT_US (10 * US_PER_S)
#define SETTINGS                                                                                   \
	"/_cluster/settings?include_defaults=true&filter_path=*.cluster.fault_detection,"          \
	"*.cluster.publish,*.monitor.fs.health"

enum { ADVISED_RETRIES = 5 }; /* by Elastic, for every node */

static double seconds(const struct forecast_settings *settings, enum forecast_loss loss)
{
	return (double)forecast_us(settings, loss) / US_PER_S;
}

void outlook_say(const struct forecast_settings *settings, const char *label, ready_lines *lines)
{
	struct forecast_settings advised = *settings;
	double die_s = seconds(settings, FORECAST_DIE), advised_s;
	mem_auto char *advice = NULL;

	advised.tcp_retries2 = ADVISED_RETRIES;
	advised_s = seconds(&advised, FORECAST_DIE);
	/* The forecast is only exact to a fifth. */
	if (advised_s < die_s * 4 / 5)
		advice = mem_printf("; about %.0f s with net.ipv4.tcp_retries2=%d on every node",
				    advised_s, ADVISED_RETRIES);
	ready_say(lines, READY_OUTLOOK, "%sits process is stopped or killed: about %.1f s", label,
		  seconds(settings, FORECAST_STOP));
	ready_say(lines, READY_OUTLOOK, "%sits machine dies or its network fails: about %.0f s%s",
		  label, die_s, advice ? advice : "");
	ready_say(lines, READY_OUTLOOK, "%sits process hangs: about %.0f s", label,
		  seconds(settings, FORECAST_HANG));
	if (settings->disk == FORECAST_KEPT)
		ready_say(lines, READY_OUTLOOK, "%sits disk hangs: until the disk works again",
			  label);
	else
		ready_say(lines, READY_OUTLOOK, "%sits disk hangs: at most about %.0f s%s", label,
			  seconds(settings, FORECAST_DISK),
			  settings->disk == FORECAST_REPLACED
				  ? ""
				  : " with OpenSearch; with Elasticsearch until the disk works "
				    "again");
}

void outlook_tell(const struct session *session, ready_lines *lines)
{
	const struct plan_cluster *cluster = &session->plan->clusters.v[session->cluster];
	const struct plan_host *host = &cluster->hosts.v[0];
	bool is_alone = session->plan->clusters.n == 1;
	mem_auto char *label = is_alone ? mem_strdup("") : mem_printf("%s: ", cluster->label);
	mem_auto char *text = NULL;
	struct forecast_settings settings = {.tcp_retries2 = FORECAST_LINUX_RETRIES};
	struct err why = ERR_INIT;
	json_t *answer;

	if (!forecast_knows(host->process.product, host->process.version))
		return;
	answer = ask_json(session->loop, session->http, host->url, SETTINGS, LIMIT_US);
	if (!answer)
		return;
	text = json_compact(answer);
	if (forecast_read(host->url, text, strlen(text), &settings, &why) == 0)
		outlook_say(&settings, label, lines);
}
