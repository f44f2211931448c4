package org.candour.engine.people;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.criteria.Value;
import org.candour.engine.ruling.Judgement;
import org.candour.framework.Framework;
import org.candour.journal.Basis;
import org.candour.journal.Happening;
import org.candour.journal.Happening.PolicyApproved;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.journal.Happening.PolicySent;
import org.candour.journal.Happening.PolicyWithdrawn;
import org.candour.journal.Happening.ReadingConfirmed;
import org.candour.rule.Reason;
import org.candour.rule.Rule;
import org.candour.rule.Sentence;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Validates policy changes: submission by the business unit, approval by a person who did not edit
 * the draft, and withdrawal before the effective date. Two people are always required; the version
 * in force may say who approves.
 */
record PolicyJudge(PeopleContext context, Judgement judgement) {

  /** Validates the event if it is about the policy, and returns whether it was. */
  boolean judges(Happening what) {
    if (what instanceof PolicySent it) {
      sent(it);
    } else if (what instanceof PolicyApproved it) {
      approved(it);
    } else if (what instanceof PolicyReturned it) {
      returned(it);
    } else if (what instanceof PolicyWithdrawn it) {
      withdrawn(it);
    } else if (what instanceof ReadingConfirmed it) {
      confirmed(it);
    } else {
      return false;
    }
    if (context.proposal().basis() == Basis.REPORT) {
      against(
          Reason.integrity("basis", "A policy is changed here and now, and cannot be reported.")
              .toMend("Do it as an act."));
    }
    return true;
  }

  private void against(Reason reason) {
    judgement.against(reason);
  }

  private void sent(PolicySent it) {
    runs("The policy is changed by the business unit.");
    waiting()
        .ifPresent(
            other ->
                against(
                    Reason.integrity(
                            "version",
                            "Version " + other.sent().version() + " waits for approval already.")
                        .toMend("Have it approved or returned first.")));
    ahead(it.from());
    room(it);
  }

  /** Version numbers must increase, and no two versions may start on the same day. */
  private void room(PolicySent it) {
    TakenDay.of(context.grown().frameworks(), it.from()).forEach(this::against);
    if (context.grown().frameworks().newest() >= it.version()) {
      against(
          Reason.integrity("version", "There is a version " + it.version() + " already.")
              .toMend("Send the draft again: it gets the next number."));
    }
  }

  /**
   * A version starts tomorrow at the earliest, because today's entries have been validated against
   * the previous one.
   */
  private void ahead(LocalDate from) {
    if (!from.isAfter(context.today())) {
      against(
          Reason.integrity(
                  "from",
                  "A version takes effect tomorrow at the earliest. You gave "
                      + Civil.words(from)
                      + ".")
              .toMend("Choose " + Civil.words(context.today().plusDays(1)) + " or a later day."));
    }
  }

  private void approved(PolicyApproved it) {
    Optional<ProposedVersion> proposed = same(it.version(), it.text());
    proposed.ifPresent(
        its -> {
          if (!its.sent().from().isAfter(context.today())) {
            against(
                Reason.integrity(
                        "from",
                        "It was to hold from "
                            + Civil.words(its.sent().from())
                            + ", and a version takes effect tomorrow at the earliest.")
                    .toMend("Return it, so that it is sent again with a later day."));
          }
          room(its.sent());
          second(its);
        });
    mayApprove().ifPresent(this::against);
  }

  /** The approver must not be an author of the version or the person who submitted it. */
  private void second(ProposedVersion its) {
    PersonId person = context.proposal().by().person();
    if (its.sent().writers().contains(person) || its.entry().stamp().by().person().equals(person)) {
      against(
          Reason.authority("You wrote in this version, so somebody else approves it.")
              .toMend(
                  "Ask somebody who never wrote in it. If there is nobody, the scrutineer can see"
                      + " to it that a second person is appointed."));
    } else {
      its.noted(person, context.roster()).ifPresent(says -> judgement.note(Optional.empty(), says));
    }
  }

  /**
   * Approval needs a post named by the version in force or, if it names none, a business unit post.
   */
  private Optional<Reason> mayApprove() {
    Set<String> posts = context.current().approving();
    if (posts.isEmpty()) {
      return context.runs()
          ? Optional.empty()
          : Optional.of(
              Reason.authority("Changes of the policy are approved within the business unit.")
                  .toMend("Ask somebody of the business unit who did not write in it."));
    }
    Set<String> theirs = context.authority().postsOf(context.proposal().by().person());
    List<String> names = posts.stream().map(context.current().register()::postName).toList();
    return posts.stream().anyMatch(theirs::contains)
        ? Optional.empty()
        : Optional.of(
            Reason.authority(
                    "Changes of the policy are approved by the " + Sentence.or(names) + ".")
                .toMend("Ask them to approve it."));
  }

  private void returned(PolicyReturned it) {
    same(it.version(), it.text());
    if (!context.runs()) {
      mayApprove().ifPresent(this::against);
    }
    reason(it, "Say what is to be changed before it can be approved.");
  }

  private void withdrawn(PolicyWithdrawn it) {
    runs("A version is withdrawn by the business unit.");
    reason(it, "Say why it is withdrawn.");
    Optional<Framework> version =
        context.grown().frameworks().versions().stream()
            .filter(one -> one.version() == it.version())
            .findFirst();
    if (version.isEmpty()) {
      against(
          Reason.integrity("version", "There is no version " + it.version() + " to withdraw.")
              .toMend("Choose a version that has not taken effect yet."));
    } else if (!version.get().inForceFrom().isAfter(context.today())) {
      against(
          Reason.integrity(
                  "version",
                  "Version "
                      + it.version()
                      + " took effect on "
                      + Civil.words(version.get().inForceFrom())
                      + ", and what is in force cannot be withdrawn.")
              .toMend("Begin a draft from the version before, and have it approved."));
    }
  }

  private void confirmed(ReadingConfirmed it) {
    runs("A reading is confirmed by the business unit.");
    boolean read =
        Optional.ofNullable(context.current().rules().get(it.rule()))
            .flatMap(Rule::assumed)
            .filter(it.reading()::equals)
            .isPresent();
    if (!read) {
      against(
          Reason.integrity("rule", "The policy in force has no such reading to confirm.")
              .toMend("Look at what your policy leaves to you, and confirm what stands there."));
    }
  }

  private void reason(Happening it, String missing) {
    boolean said =
        it.answers().getOrDefault(PolicyReturned.REASON, new Value.NotKnown()).open()
                instanceof Value.Text text
            && !text.text().isBlank();
    if (!said) {
      against(Reason.input(PolicyReturned.REASON, missing));
    }
  }

  private void runs(String says) {
    if (!context.runs()) {
      against(Reason.authority(says).toMend("Ask the business unit to do it."));
    }
  }

  private Optional<ProposedVersion> waiting() {
    return ProposedVersion.in(context.grown().journal()).stream()
        .filter(ProposedVersion::waits)
        .findFirst();
  }

  /**
   * Returns the version awaiting approval, and refuses the event unless its number and text match.
   */
  private Optional<ProposedVersion> same(int version, String text) {
    Optional<ProposedVersion> found = waiting().filter(one -> one.is(version));
    if (found.isEmpty()) {
      against(
          Reason.integrity("version", "Version " + version + " does not wait for approval.")
              .toMend("Look at the versions for what has become of it."));
    } else if (!found.get().sent().text().equals(text)) {
      against(
          Reason.integrity("text", "That is not the text that was sent for approval.")
              .toMend("Read the version that waits now, and answer that."));
    }
    return found;
  }
}
