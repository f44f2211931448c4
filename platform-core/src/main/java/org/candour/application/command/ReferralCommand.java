package org.candour.application.command;

import java.util.Map;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/** A command that creates a case. */
public sealed interface ReferralCommand extends Command {
  /** Makes a referral, which creates a case with its first review. */
  @Stored("Refer")
  @CommandLabel("Refer a case")
  record Refer(String type, String agency, Map<String, Value> facts, Map<String, Value> answers)
      implements ReferralCommand {}
}
