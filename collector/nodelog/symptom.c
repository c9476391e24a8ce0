#include "collector/nodelog/symptom.h"
#include <string.h>

enum { MAX_SIGNS = 12 };

/* Elasticsearch and OpenSearch write the same texts. */
static const char *const signs[N_SYMPTOMS][MAX_SIGNS] = {
	[SYMPTOM_FULL_DISK] = {"No space left on device", "Disk quota exceeded",
			       "not enough space on the disk"},
	[SYMPTOM_LOCKED_DATA] = {"failed to obtain node lock"},
	[SYMPTOM_PORT_IN_USE] = {"Address already in use"},
	[SYMPTOM_HTTP_NOT_BOUND] = {"BindHttpException"},
	[SYMPTOM_TRANSPORT_NOT_BOUND] = {"BindTransportException"},
	[SYMPTOM_BOOTSTRAP_CHECK] = {"bootstrap check failure"},
	[SYMPTOM_BOOTSTRAP_SUMMARY] = {"bootstrap checks failed"},
	[SYMPTOM_UNKNOWN_SETTING] = {"unknown setting ["},
	[SYMPTOM_INVALID_SETTING] = {"failed to parse value", "failed to parse setting"},
	[SYMPTOM_NO_MEMORY] = {"insufficient memory for the Java Runtime"},
	[SYMPTOM_HEAP_NOT_RESERVED] = {"Could not reserve enough space"},
	/* The JVM arguments in the log name this error without its package. */
	[SYMPTOM_HEAP_FULL] = {"java.lang.OutOfMemoryError"},
	[SYMPTOM_NEWER_NODES] = {"may not join a cluster comprising only nodes of version",
				 "All nodes in the cluster are of a higher major"},
	[SYMPTOM_OLDER_NODES] = {"Received message from unsupported version"},
	[SYMPTOM_NEWER_DATA] = {"indexCreatedVersionMajor is in the future"},
	[SYMPTOM_NEWER_CONFIG] = {"format is too new. Are you trying to downgrade"},
	[SYMPTOM_OTHER_CLUSTER] = {"belongs to a different cluster", "different cluster uuid",
				   "previously joined a cluster with UUID"},
	/* The last is that of Elasticsearch 7.0 to 7.3. */
	[SYMPTOM_CLUSTER_NAME] = {"does not match local cluster name",
				  "has a different cluster name", "mismatched cluster name"},
	[SYMPTOM_EXPIRED_CERTIFICATE] = {"CertificateExpiredException", "certificate has expired",
					 "certificate_expired"},
	[SYMPTOM_UNTRUSTED_CERTIFICATE] =
		{"PKIX path building failed", "not chain with any of the trust anchors",
		 "signature check failed", "certificate is not trusted",
		 "did not trust this server", "fatal alert: certificate_unknown",
		 "fatal alert: unknown_ca", "fatal alert: bad_certificate",
		 "No subject alternative", "No name matching",
		 /* OpenSearch's security plugin does not find it in nodes_dn. */
		 "non-node certificate", "client authentication no longer supported"},
	[SYMPTOM_NO_SEEDS] = {"using [] from hosts providers"},
	[SYMPTOM_UNHEALTHY] = {"this node is unhealthy"},
};

static bool has_text(struct log_slice slice, const char *text)
{
	return slice.n && memmem(slice.s, slice.n, text, strlen(text));
}

/* Certificates also fail between a node and its clients, directories and repositories. */
bool symptom_is_about_transport(struct log_slice logger, struct log_slice message)
{
	static const char *const loggers[] = {
		"NettyTransport",   "Netty4Transport",	      "PeerFinder",
		"AddressConnector", "NodeConnectionsService", "SecurityRequestHandler"};
	static const char *const phrases[] = {SYMPTOM_TRANSPORT, "TcpChannel", "transport.ssl"};

	for (size_t i = 0; i < sizeof loggers / sizeof *loggers; i++)
		if (has_text(logger, loggers[i]))
			return true;
	for (size_t i = 0; i < sizeof phrases / sizeof *phrases; i++)
		if (has_text(message, phrases[i]))
			return true;
	return false;
}

const char *symptom_sign_in_line(enum symptom symptom, struct log_slice line,
				 bool is_about_transport)
{
	/* Any client can cause these lines at the HTTP port. */
	if (symptom == SYMPTOM_UNTRUSTED_CERTIFICATE && !is_about_transport)
		return NULL;
	for (size_t i = 0; i < MAX_SIGNS && signs[symptom][i]; i++)
		if (has_text(line, signs[symptom][i]))
			return signs[symptom][i];
	return NULL;
}

const char *symptom_find_line(enum symptom symptom, const char *log)
{
	bool is_about_transport = false;

	while (*log) {
		const struct log_slice line = {log, strcspn(log, "\n")};

		/* A line without a head, as in a stack trace, belongs to the entry before it. */
		if (symptom == SYMPTOM_UNTRUSTED_CERTIFICATE) {
			struct log_head head;
			struct log_slice message = events_parse_head(line, &head);

			if (message.s)
				is_about_transport =
					symptom_is_about_transport(head.logger, message);
		}
		if (symptom_sign_in_line(symptom, line, is_about_transport))
			return log;
		log += line.n + (log[line.n] == '\n');
	}
	return NULL;
}

bool symptom_find_discovery(const char *log, struct symptom_discovery *ret_found)
{
	const char *words = "not discovered or elected yet", *at = strstr(log, words);
	const char *end, *list;

	if (!at) {
		words = "not discovered yet";
		at = strstr(log, words);
	}
	if (!at)
		return false;
	*ret_found = (struct symptom_discovery){.words = {at, strlen(words)}};
	end = at + strcspn(at, "\n");
	list = strstr(at, "discovered non-quorum [");
	if (!list || list > end)
		list = strstr(at, "have discovered [");
	if (list && list < end)
		ret_found->nodes = (struct log_slice){list, strcspn(list, "]\n")};
	return true;
}
