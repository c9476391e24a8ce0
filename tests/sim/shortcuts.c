/* Saves the work that would be the same in every seed. Each verb inherits what its worker has
 * prepared here. Scripts take none of the shortcuts that replace a part of rejoin, so they test
 * those parts. */
#include "lib/crypto/hash.h"
#include "lib/format/secret.h"
#include "schema/sql.h"
#include "schema/store/check.h"
#include "tests/sim/script.h"
#include <stdlib.h>

static sqlite3 *empty_recording; /* NULL: no shortcut is taken */

void shortcuts_prepare_libraries(void)
{
	char hex[HASH_HEX_SIZE];

	store_init();
	hash_sha256_hex("", 0, hex);
	free(secret_without_credentials("")); /* It compiles its expressions. */
}

static void copy_database(sqlite3 *to, sqlite3 *from)
{
	sqlite3_backup *backup = sqlite3_backup_init(to, "main", from, "main");

	if (!backup || sqlite3_backup_step(backup, -1) != SQLITE_DONE)
		abort();
	sqlite3_backup_finish(backup);
}

void shortcuts_prepare_seeds(void)
{
	struct err err = ERR_INIT;
	struct store *store = NULL;
	sqlite3 *file = NULL;

	/* The first check of a recording reads the schema that it should have. */
	if (store_open(RECORDING, STORE_CREATE, &store, &err) ||
	    store_list_additions(store, &(store_additions){0}, &err) || store_close(store, &err))
		abort();
	if (sqlite3_open(RECORDING, &file) || sqlite3_open(":memory:", &empty_recording))
		abort();
	copy_database(empty_recording, file);
	sqlite3_close(file);
	main_empty_folder(".");
}

bool shortcuts_replace_sql(sqlite3 *db, const char *sql)
{
	if (!empty_recording)
		return false;
	/* SQLite copies only between transactions, and the store has begun one. */
	if (sql == sql_schema) {
		sqlite3_exec(db, "COMMIT", NULL, NULL, NULL);
		copy_database(db, empty_recording);
		sqlite3_exec(db, "BEGIN", NULL, NULL, NULL);
	}
	/* A seed's recording has rejoin's own views, so it needs no temporary copies of them. */
	return sql == sql_schema || sql == sql_own_views;
}

int __real_sqlite3_threadsafe(void);

/* Without threads, verify reads a recording with one handle. All cores are busy anyway. */
int __wrap_sqlite3_threadsafe(void)
{
	return !empty_recording && __real_sqlite3_threadsafe();
}
