/**
 * The context of one request (the caller, transaction, partnership data and command options), and
 * the runners that execute commands and queries.
 */
@NullMarked
package org.candour.application.common.request;

import org.jspecify.annotations.NullMarked;
