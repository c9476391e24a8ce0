#include "collector/inspect/discover/remedy.h"
#include "lib/cli/self.h"
#include "lib/format/secret.h"
#include "lib/mem.h"
#include "lib/net/address.h"
#include "lib/str.h"
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* A node of this machine may have a port from 9200 on. */
enum { FIRST_FORWARDED_PORT = 19200 };

/* Quotes would change a secret, so it is masked first. Returns true if the word has one. */
static bool add_word(struct str *command, const char *word)
{
	mem_auto char *typed = secret_without_typed_credentials(word);
	mem_auto char *masked = secret_without_credentials(typed);

	str_add(command, " ");
	str_add_quoted(command, masked, strlen(masked));
	return !str_same(masked, word);
}

static bool has_room(const struct err *err, size_t n_bytes)
{
	return strlen(err->text) + n_bytes < sizeof err->text;
}

void remedy_append_line(struct err *err, const char *text)
{
	struct err line = ERR_INIT;

	err_set(&line, ERR_ENV, "  %s", text);
	err_add(err, &line);
}

/* ---- steps ----------------------------------------------------------------------------------- */

void remedy_add_step(struct remedy *remedy, const char *fmt, ...)
{
	va_list args;

	va_start(args, fmt);
	vec_push(&remedy->steps, mem_vprintf(fmt, args));
	va_end(args);
}

void remedy_add_host(struct remedy *remedy, const char *url)
{
	str_addf(&remedy->hosts, "%s%s", remedy->hosts.n ? "," : "", url);
}

static int add_forwarded_host(struct remedy *remedy, const char *url)
{
	char port[16];
	mem_auto char *forwarded = NULL;

	do {
		remedy->last_port =
			remedy->last_port ? remedy->last_port + 1 : FIRST_FORWARDED_PORT;
		str_format(port, sizeof port, "%d", remedy->last_port);
	} while (strstr(remedy->contact->typed_hosts, port));
	forwarded = mem_printf("%slocalhost:%s", address_is_tls(url) ? "https://" : "", port);
	remedy_add_host(remedy, forwarded);
	return remedy->last_port;
}

void remedy_add_tunnel(struct remedy *remedy, const char *url, const char *machine,
		       const char *address)
{
	mem_auto char *ends =
		mem_printf(strchr(address, ':') ? "%d:[%s]:%d" : "%d:%s:%d",
			   add_forwarded_host(remedy, url), address, address_port(url));
	str_auto struct str words = STR_INIT;

	add_word(&words, ends);
	add_word(&words, machine);
	remedy_add_step(remedy, "  ssh -fNL%s", words.s);
}

static void add_kubectl_option(struct str *options, const char *name, const char *value)
{
	if (!value)
		return;
	str_addf(options, " --%s", name);
	add_word(options, value);
}

/* kubectl exits when its pod is deleted, so it runs in a loop. */
void remedy_begin_pod_forwards(struct remedy *remedy, const char *context, const char *namespace)
{
	str_auto struct str options = STR_INIT;

	str_add(&options, "");
	add_kubectl_option(&options, "context", context);
	add_kubectl_option(&options, "namespace", namespace);
	remedy_add_step(remedy,
			"Unless you can run rejoin inside Kubernetes, forward a port to each pod:");
	remedy_add_step(
		remedy,
		"  forward() { while :; do kubectl%s port-forward \"$@\"; sleep 0.2; done & }",
		options.s);
}

void remedy_forward_pod(struct remedy *remedy, const char *url, const char *pod)
{
	str_auto struct str word = STR_INIT;

	add_word(&word, pod);
	remedy_add_step(remedy, "  forward%s %d:%d", word.s, add_forwarded_host(remedy, url),
			address_port(url));
}

/* ---- commands -------------------------------------------------------------------------------- */

/* Returns true if it has masked a secret. */
static bool add_command(struct str *text, const struct remedy *remedy)
{
	const struct contact *contact = remedy->contact;
	const char *hosts = contact->typed_hosts;
	mem_auto char *program = self_command();
	bool has_secret = false;

	str_addf(text, "  %s", program);
	for (int i = 0; i < contact->argc; i++) {
		const char *word = contact->argv[i], *equals = strchr(word, '=');
		bool is_hosts = word == hosts || (equals && equals + 1 == hosts);

		if (remedy->omits_server_name &&
		    (word == contact->access.server_name || str_starts(word, "--server-name")))
			continue;
		if (is_hosts && remedy->hosts.n) {
			str_addf(text, " %.*s", (int)(hosts - word), word);
			str_add_quoted(text, remedy->hosts.s, remedy->hosts.n);
		} else {
			has_secret |= add_word(text, word);
		}
	}
	if (remedy->options.n)
		str_add(text, remedy->options.s);
	return has_secret;
}

void remedy_append(struct remedy *remedy, const char *otherwise, struct err *err)
{
	struct str command = STR_INIT;
	bool has_secret = add_command(&command, remedy);
	size_t n_bytes = 0;

	remedy_add_step(remedy, "%s%s:", remedy->steps.n ? "Then run" : "Run",
			has_secret ? " this, after replacing ***" : "");
	vec_push(&remedy->steps, str_take(&command));
	vec_for (step, &remedy->steps)
		n_bytes += strlen("\n  ") + strlen(*step);
	if (has_room(err, n_bytes))
		vec_for (step, &remedy->steps)
			remedy_append_line(err, *step);
	else
		remedy_append_line(err, otherwise);
	plan_texts_done(&remedy->steps);
	str_done(&remedy->hosts);
	str_done(&remedy->options);
}

static void add_access_options(struct str *command, const struct contact *contact)
{
	struct access_options access = contact->access;
	const struct opt opts[] = {ACCESS_OPTS(&access), OPT_END};

	for (const struct opt *opt = opts; opt->name; opt++) {
		bool is_flag = opt->kind == OPT_FLAG;

		if (is_flag && *(bool *)opt->to) {
			str_addf(command, " --%s", opt->name);
		} else if (!is_flag && *(const char **)opt->to) {
			str_addf(command, " --%s", opt->name);
			add_word(command, *(const char **)opt->to);
		}
	}
}

void remedy_append_check(const struct contact *contact, struct err *err)
{
	const struct opt_list *sets = &contact->adhoc->sets;
	mem_auto char *program = self_command();
	str_auto struct str command = STR_INIT;

	str_addf(&command, "  %s check --hosts", program);
	add_word(&command, contact->typed_hosts);
	add_access_options(&command, contact);
	for (size_t i = 0; i < contact->n_typed_sets; i++) {
		if (!str_starts(sets->v[i], "cluster.auth") &&
		    !str_starts(sets->v[i], "cluster.tls") &&
		    !str_starts(sets->v[i], "cluster.addresses"))
			continue;
		str_add(&command, " --set");
		add_word(&command, sets->v[i]);
	}
	if (has_room(err, strlen("\n  ") + command.n))
		remedy_append_line(err, command.s);
}
