/* failure: why a request or a command failed.
 *
 * The cause is determined once: in lib/net/http_failure.c for a request without a response, in
 * collector/cluster/api/ask.c for a node's response, and in collector/driver/subprocess.c for a
 * command. All other code decides by this value, and never by the text of a message. */
#ifndef REJOIN_LIB_FAILURE_H
#define REJOIN_LIB_FAILURE_H

enum failure_cause {
	FAILURE_NONE, /* Nothing failed, or the cause is none of the following. */

	/* The connection: */
	FAILURE_UNKNOWN_HOST,  /* The name does not resolve. */
	FAILURE_NO_CONNECTION, /* It was refused, or there is no route. */
	FAILURE_TIMEOUT,
	FAILURE_EMPTY_REPLY, /* The server read the request, and closed the connection. */
	FAILURE_RESET,
	FAILURE_NOT_HTTP,
	FAILURE_NOT_TLS,
	FAILURE_NEEDS_TLS,

	/* The server's identity: */
	FAILURE_UNTRUSTED, /* No trusted CA has signed its certificate. */
	FAILURE_EXPIRED,
	FAILURE_OTHER_NAME,  /* Its certificate lacks the expected name. */
	FAILURE_CERTIFICATE, /* Its certificate is not accepted for another reason. */
	FAILURE_HOST_KEY,    /* ssh does not accept its key. */

	/* The client's identity: */
	FAILURE_CLIENT_CERT, /* The client certificate is missing or was rejected. */
	FAILURE_CREDENTIALS, /* The credentials are missing or were rejected. */
	FAILURE_FORBIDDEN,
	FAILURE_AWS_POLICY, /* The access policy of Amazon's service forbids the request. */

	/* What responded: */
	FAILURE_NOT_FOUND, /* There is no such program, service, container or pod. */
	FAILURE_DASHBOARD,
	FAILURE_REDIRECT,
	FAILURE_NO_MASTER,
	FAILURE_STARTING,
	FAILURE_ARCHIVED_SETTING,
	FAILURE_STATIC_SETTING, /* It cannot be changed while the nodes run. */
};

/* True if the client did not accept the server's certificate. */
static inline bool failure_is_of_certificate(enum failure_cause cause)
{
	return cause >= FAILURE_UNTRUSTED && cause <= FAILURE_CERTIFICATE;
}

/* True if the server was reached, but one side did not accept the other. */
static inline bool failure_is_of_access(enum failure_cause cause)
{
	return cause >= FAILURE_UNTRUSTED && cause <= FAILURE_AWS_POLICY;
}

#endif
