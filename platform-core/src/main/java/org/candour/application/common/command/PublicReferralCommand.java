package org.candour.application.common.command;

import java.util.List;
import java.util.Optional;
import org.candour.domain.storage.Stored;

/** A command of the business unit on the public referral form, or on a referral sent through it. */
public sealed interface PublicReferralCommand extends Command {
  /** Turns the form on or off. */
  @Stored("SwitchReferralForm")
  @CommandLabel("Turn the public referral form on or off")
  record SwitchReferralForm(boolean on) implements PublicReferralCommand {}

  /** Declines several waiting referrals for one reason: all of them, or none. */
  @Stored("DeclineReferrals")
  @CommandLabel("Decline several public referrals")
  record DeclineReferrals(List<String> referrals, String reason) implements PublicReferralCommand {
    public DeclineReferrals {
      referrals = referrals.stream().distinct().sorted().toList();
    }
  }

  /** A command on one referral. */
  sealed interface OnReferral extends PublicReferralCommand {
    String referral();
  }

  /**
   * Opens a case, dated when the referral was received.
   *
   * @param agency replaces the agency that the referrer gave; an empty string for an unlisted
   *     organisation
   */
  @Stored("AcceptReferral")
  @CommandLabel("Accept a public referral")
  record AcceptReferral(String referral, Optional<String> agency) implements OnReferral {}

  /** Adds the referral to a case as a shared note, with its files. */
  @Stored("AddReferral")
  @CommandLabel("Add a public referral to a case")
  record AddReferral(String referral, String caseReference) implements OnReferral {}

  /** Declines the referral, which is kept for the scrutineer. */
  @Stored("DeclineReferral")
  @CommandLabel("Decline a public referral")
  record DeclineReferral(String referral, String reason) implements OnReferral {}

  /** Places or lifts a legal hold on a declined referral. */
  @Stored("HoldReferral")
  @CommandLabel("Place or lift a legal hold on a public referral")
  record HoldReferral(String referral, boolean held, String reason) implements OnReferral {}

  /** Erases a declined referral's answers, files and reason. */
  @Stored("EraseReferral")
  @CommandLabel("Erase a public referral")
  record EraseReferral(String referral, String reason) implements OnReferral {}
}
