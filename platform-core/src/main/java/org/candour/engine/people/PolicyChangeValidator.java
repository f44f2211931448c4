package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PolicyEvent.InterpretationConfirmed;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.journal.PolicyEvent.PolicySubmitted;
import org.candour.domain.journal.PolicyEvent.PolicyWithdrawn;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates policy changes: submission by the business unit, approval by a person who did not edit
 * the draft, and withdrawal before the effective date. Two people are always required; the version
 * in force may say who approves.
 */
record PolicyChangeValidator(PeopleContext context, ValidationResult result) {

  /** Validates the event if it is about the policy, and returns whether it was. */
  boolean validateIfHandled(JournalEvent event) {
    if (event instanceof PolicySubmitted policySent) {
      validateSubmission(policySent);
    } else if (event instanceof PolicyApproved policyApproved) {
      validateApproval(policyApproved);
    } else if (event instanceof PolicyReturned policyReturned) {
      validateReturn(policyReturned);
    } else if (event instanceof PolicyWithdrawn policyWithdrawn) {
      validateWithdrawal(policyWithdrawn);
    } else if (event instanceof InterpretationConfirmed readingConfirmed) {
      validateConfirmation(readingConfirmed);
    } else {
      return false;
    }
    if (context.proposal().basis() == EntryBasis.REPORT) {
      against(
          Reason.integrity("basis", "A policy change cannot be recorded as a past event.")
              .withRemedy("Make the change now."));
    }
    return true;
  }

  private void against(Reason reason) {
    result.addViolation(reason);
  }

  private void validateSubmission(PolicySubmitted policySent) {
    requireBusinessUnit("Only the business unit can change the policy.");
    waiting()
        .ifPresent(
            other ->
                against(
                    Reason.integrity(
                            "version",
                            "Version " + other.sent().version() + " is already awaiting approval.")
                        .withRemedy("It must be approved or returned first.")));
    if (!startsAtOnce(policySent.from())) {
      requireFutureDate(policySent.from());
    }
    if (policySent.from().isAfter(context.today().plusYears(2))) {
      result.addPrecondition(
          Reason.input("from", "The date must be within the next 2 years.")
              .withRemedy("Check the year."),
          "It takes effect more than 2 years after it was sent.");
    }
    checkNumberAndDateFree(policySent);
  }

  /** Version numbers must increase, and no two versions may be scheduled for the same day. */
  private void checkNumberAndDateFree(PolicySubmitted policySent) {
    EffectiveDateCheck.of(context.people().frameworks(), policySent.from(), context.today())
        .forEach(this::against);
    if (context.people().frameworks().newest() >= policySent.version()) {
      against(
          Reason.integrity("version", "Version " + policySent.version() + " already exists.")
              .withRemedy("Send the draft again to give it the next version number."));
    }
  }

  private boolean startsAtOnce(LocalDate from) {
    return context.people().withoutCases()
        && EffectiveDateCheck.canStartAtOnce(
            from, context.today(), context.people().frameworks(), context.today());
  }

  /**
   * Otherwise a version starts tomorrow at the earliest, because today's entries have been
   * validated against the previous one.
   */
  private void requireFutureDate(LocalDate from) {
    if (!from.isAfter(context.today())) {
      against(
          Reason.integrity(
                  "from",
                  "The start date must be "
                      + (context.people().withoutCases() ? "today" : "tomorrow")
                      + " or later. You entered "
                      + LondonTime.format(from)
                      + ".")
              .withRemedy(
                  "Enter "
                      + LondonTime.format(
                          context.today().plusDays(context.people().withoutCases() ? 0 : 1))
                      + " or a later date."));
    }
  }

  private void validateApproval(PolicyApproved policyApproved) {
    Optional<ProposedVersion> proposed =
        requirePendingVersion(policyApproved.version(), policyApproved.text());
    proposed.ifPresent(
        proposedVersion -> {
          if (EffectiveDateCheck.hasPassed(
              proposedVersion,
              context.people().frameworks(),
              context.people().withoutCases(),
              context.today())) {
            against(
                Reason.integrity(
                        "from",
                        "This version was due to start on "
                            + LondonTime.format(proposedVersion.sent().from())
                            + ", but the start date must be tomorrow or later.")
                    .withRemedy("Return it so that it can be sent again with a later date."));
          }
          checkNumberAndDateFree(proposedVersion.sent());
          requireSecondPerson(proposedVersion);
        });
    mayApprove().ifPresent(this::against);
  }

  /** The approver must not be an author of the version or the person who submitted it. */
  private void requireSecondPerson(ProposedVersion proposedVersion) {
    PersonId person = context.proposal().by().person();
    if (proposedVersion.sent().writers().contains(person)
        || proposedVersion.entry().metadata().by().person().equals(person)) {
      against(
          Reason.authority("You cannot approve a version that you helped to write.")
              .withRemedy(
                  "Ask a colleague who has not edited it. If there is no one else, the"
                      + " scrutineer can arrange for a second person to be added."));
    } else {
      proposedVersion
          .sharedIdentityWarning(person, context.roster())
          .ifPresent(message -> result.note(Optional.empty(), message));
    }
  }

  /**
   * Approval needs a post named by the version in force or, if it names none, a business unit post.
   */
  private Optional<Reason> mayApprove() {
    Set<String> posts = context.current().approvingPosts();
    if (posts.isEmpty()) {
      return context.isBusinessUnit()
          ? Optional.empty()
          : Optional.of(
              Reason.authority("Only the business unit can approve policy changes.")
                  .withRemedy("Ask a colleague in the business unit who has not edited it."));
    }
    Set<String> callerPosts = context.authority().postsOf(context.proposal().by().person());
    List<String> names = posts.stream().map(context.current().register()::postName).toList();
    return posts.stream().anyMatch(callerPosts::contains)
        ? Optional.empty()
        : Optional.of(
            Reason.authority(
                    "Policy changes can only be approved by the " + Sentence.or(names) + ".")
                .withRemedy("Ask them to approve it."));
  }

  private void validateReturn(PolicyReturned policyReturned) {
    requirePendingVersion(policyReturned.version(), policyReturned.text());
    if (!context.isBusinessUnit()) {
      mayApprove().ifPresent(this::against);
    }
    requireReason(policyReturned, "Enter what needs to change before it can be approved.");
  }

  private void validateWithdrawal(PolicyWithdrawn policyWithdrawn) {
    requireBusinessUnit("Only the business unit can withdraw a version.");
    requireReason(policyWithdrawn, "Enter a reason for withdrawing it.");
    Optional<Framework> version =
        context.people().frameworks().versions().stream()
            .filter(framework -> framework.version() == policyWithdrawn.version())
            .findFirst();
    if (version.isEmpty()) {
      against(
          Reason.integrity(
                  "version", "There is no version " + policyWithdrawn.version() + " to withdraw.")
              .withRemedy("Select a version that has not yet taken effect."));
    } else if (!version.get().inForceFrom().isAfter(context.today())) {
      against(
          Reason.integrity(
                  "version",
                  "Version "
                      + policyWithdrawn.version()
                      + " took effect on "
                      + LondonTime.format(version.get().inForceFrom())
                      + " and can no longer be withdrawn.")
              .withRemedy("Start a draft from the previous version and send it for approval."));
    }
  }

  private void validateConfirmation(InterpretationConfirmed readingConfirmed) {
    requireBusinessUnit("Only the business unit can confirm an interpretation.");
    boolean read =
        Optional.ofNullable(context.current().rules().get(readingConfirmed.rule()))
            .flatMap(Rule::assumed)
            .filter(readingConfirmed.reading()::equals)
            .isPresent();
    if (!read) {
      against(
          Reason.integrity("rule", "That interpretation is not in the current policy.")
              .withRemedy("Select one of the interpretations awaiting confirmation."));
    }
  }

  private void requireReason(JournalEvent event, String missing) {
    boolean hasText =
        event.answers().getOrDefault(PolicyReturned.REASON, new Value.NotKnown()).open()
                instanceof Value.Text text
            && !text.text().isBlank();
    if (!hasText) {
      against(Reason.input(PolicyReturned.REASON, missing));
    }
  }

  private void requireBusinessUnit(String message) {
    if (!context.isBusinessUnit()) {
      against(Reason.authority(message).withRemedy("Ask the business unit to do it."));
    }
  }

  private Optional<ProposedVersion> waiting() {
    return ProposedVersion.in(context.people().journal()).stream()
        .filter(ProposedVersion::isPending)
        .findFirst();
  }

  /**
   * Returns the version awaiting approval, and refuses the event unless its number and text match.
   */
  private Optional<ProposedVersion> requirePendingVersion(int version, String text) {
    Optional<ProposedVersion> found =
        waiting().filter(proposedVersion -> proposedVersion.hasVersion(version));
    if (found.isEmpty()) {
      against(
          Reason.integrity("version", "Version " + version + " is not awaiting approval.")
              .withRemedy("Check its status in the list of versions."));
    } else if (!found.get().sent().text().equals(text)) {
      against(
          Reason.integrity("text", "This is not the text that was sent for approval.")
              .withRemedy("Read the version that is now awaiting approval before you respond."));
    }
    return found;
  }
}
