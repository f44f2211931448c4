package org.candour.application.common.command;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;
import org.candour.domain.tenancy.PersonId;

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
   * @param type replaces the type of review that the referrer chose
   * @param answers to the questions of that type which the referrer did not answer
   */
  @Stored("AcceptReferral")
  @CommandLabel("Accept a public referral")
  record AcceptReferral(
      String referral, Optional<String> agency, Optional<String> type, Map<String, Value> answers)
      implements OnReferral {
    public AcceptReferral {
      answers = Map.copyOf(Objects.requireNonNullElse(answers, Map.of()));
    }

    /** Accepts it as the type that the referrer chose. */
    public AcceptReferral(String referral, Optional<String> agency) {
      this(referral, agency, Optional.empty(), Map.of());
    }
  }

  /**
   * Opens a review that another area leads, in place of the type that was asked for. The case keeps
   * the referral as it was sent.
   *
   * @param answers to the questions of that type which the referrer did not answer
   */
  @Stored("AcceptAsLedElsewhere")
  @CommandLabel("Accept a public referral that another area leads")
  record AcceptAsLedElsewhere(String referral, String type, Map<String, Value> answers)
      implements OnReferral {
    public AcceptAsLedElsewhere {
      answers = Map.copyOf(answers);
    }
  }

  /**
   * Adds the referral to a case, with its files.
   *
   * @param people anyone who is not listed is left out of the family
   */
  @Stored("AddReferral")
  @CommandLabel("Add a public referral to a case")
  record AddReferral(
      String referral,
      String caseReference,
      List<PersonChoice> people,
      List<ContactWarning> warnings)
      implements OnReferral {
    public AddReferral {
      people = List.copyOf(Objects.requireNonNullElse(people, List.of()));
      warnings = List.copyOf(Objects.requireNonNullElse(warnings, List.of()));
    }

    /** Leaves the family as it is. */
    public AddReferral(String referral, String caseReference) {
      this(referral, caseReference, List.of(), List.of());
    }
  }

  /**
   * What becomes of one of a referral's people.
   *
   * @param person their {@link #idAt id}
   * @param member who they already are or, if they are new, whose relative: a member of the family
   *     or another person in the referral
   * @param relationship replaces the one that the referrer gave
   * @param replacing the conflicts with the case in which the referral is right
   */
  @Stored
  record PersonChoice(
      String person,
      Place as,
      Optional<String> member,
      Optional<String> relationship,
      List<String> replacing) {
    public PersonChoice {
      replacing = List.copyOf(Objects.requireNonNullElse(replacing, List.of()));
    }

    public PersonChoice(
        String person, Place as, Optional<String> member, Optional<String> relationship) {
      this(person, as, member, relationship, List.of());
    }

    /** Their place in the case. */
    @Stored
    public enum Place {
      EXISTING,
      RELATIVE,
      SUBJECT,
      LEFT_OUT
    }

    /** Returns the id of the nth person in the referral; 0 is the person referred. */
    public static String idAt(int position) {
      return "person-" + position;
    }
  }

  /**
   * A warning about a member of the family or a person in the referral. It lifts no earlier one.
   *
   * @param hideAddress whether anyone would be in danger if their address were known
   */
  @Stored
  record ContactWarning(
      String person,
      boolean doNotContact,
      Optional<String> safetyWarning,
      Optional<Boolean> hideAddress) {
    /** Whether it gives a mark or a safety warning. */
    public boolean warns() {
      return doNotContact || safetyWarning.filter(text -> !text.isBlank()).isPresent();
    }

    public boolean hidesAddress() {
      return hideAddress.orElse(warns());
    }
  }

  /** Declines the referral, which is kept for the scrutineer. */
  @Stored("DeclineReferral")
  @CommandLabel("Decline a public referral")
  record DeclineReferral(String referral, String reason) implements OnReferral {}

  /** Records that someone has a conflict of interest in the referral, or no longer has one. */
  @Stored("RecordReferralConflict")
  @CommandLabel("Record or end a conflict of interest in a public referral")
  record RecordReferralConflict(String referral, PersonId person, boolean conflicted)
      implements OnReferral {}

  /** Places or lifts a legal hold on a waiting or declined referral. */
  @Stored("HoldReferral")
  @CommandLabel("Place or lift a legal hold on a public referral")
  record HoldReferral(String referral, boolean held, String reason) implements OnReferral {}

  /** Erases a declined referral's answers, files and reason. */
  @Stored("EraseReferral")
  @CommandLabel("Erase a public referral")
  record EraseReferral(String referral, String reason) implements OnReferral {}
}
