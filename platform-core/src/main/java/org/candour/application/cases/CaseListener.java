package org.candour.application.cases;

import org.candour.application.common.request.CommandContext;

/**
 * Reacts to new entries in a case. It runs in the transaction that appends them, so its writes
 * commit or roll back with them.
 */
@FunctionalInterface
interface CaseListener {
  void onAppend(CommandContext context, CaseUpdate update);
}
