package org.candour.application.reviews.commission;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.messaging.mail.ReviewerNotifier;
import org.candour.application.people.ReviewerEnroller;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.commission.Candidate;
import org.candour.engine.people.InvitedPerson;
import org.candour.engine.people.WorkEmailAddress;

/** Turns a {@link CommissionCommand} into entries in the case and, for a role, the partnership. */
record CommissionCommandHandler(CommandContext context, RequestContext.OpenedCase opened) {

  /** Returns the invitation link, if a reviewer was invited and it has to be passed on by hand. */
  Optional<IssuedInvitationLink> handle(CommissionCommand command) {
    CommissionView.OfReview review =
        new CommissionViewBuilder(context.request(), opened)
            .build(Optional.empty())
            .review(command.review())
            .orElseThrow(
                RollbackException.refusal(
                    Reason.integrity("review", "This review has no reviewer to appoint or pay.")));
    if (command instanceof CommissionCommand.AppointReviewer appoint) {
      return appoint(appoint, review);
    }
    if (command instanceof CommissionCommand.InviteReviewer invite) {
      return invite(invite, review);
    }
    if (command instanceof CommissionCommand.RecordCandidate candidate) {
      append(List.of(candidate(candidate, review.step())));
    } else if (command instanceof CommissionCommand.RemoveReviewer remove) {
      append(
          List.of(
              new CommissionEvent.ReviewerRemoved(
                  review.id(),
                  remove.appointment(),
                  text(CommissionEvent.REASON, Optional.of(remove.reason())))));
      new ReviewerEnroller(context)
          .end(review.commission().current(remove.appointment()).orElseThrow().holding());
    } else if (command instanceof CommissionCommand.RecordCost cost) {
      append(
          List.of(
              new CommissionEvent.CostRecorded(
                  review.id(),
                  cost.kind(),
                  cost.pence(),
                  cost.commitment(),
                  text(CommissionEvent.DESCRIPTION, cost.description()))));
    } else if (command instanceof CommissionCommand.AskReviewer ask) {
      ask(ask, review);
    } else {
      reply((CommissionCommand.ReplyAsReviewer) command, review);
    }
    return Optional.empty();
  }

  private static CommissionEvent.CandidateRecorded candidate(
      CommissionCommand.RecordCandidate command, Step step) {
    Map<String, Value> answers = new HashMap<>(command.answers());
    answers.putAll(text(CommissionEvent.NAME, Optional.of(command.name())));
    answers.putAll(text(CommissionEvent.ADDRESS, validAddress(command.address())));
    answers.putAll(text(CommissionEvent.NOTES, command.notes()));
    return new CommissionEvent.CandidateRecorded(
        command.review(), step.id(), command.answer(), command.pence(), answers);
  }

  private static Optional<String> validAddress(Optional<String> given) {
    Optional<String> address =
        given.map(WorkEmailAddress::extract).filter(typed -> !typed.isEmpty());
    if (address.filter(typed -> !WorkEmailAddress.isValid(typed)).isPresent()) {
      throw RollbackException.refused(
          Reason.input(CommissionEvent.ADDRESS, WorkEmailAddress.WRONG));
    }
    return address;
  }

  private Optional<IssuedInvitationLink> appoint(
      CommissionCommand.AppointReviewer command, CommissionView.OfReview review) {
    Candidate candidate =
        review
            .commission()
            .candidate(command.candidate())
            .orElseThrow(
                RollbackException.refusal(
                    Reason.integrity("candidate", "That is not one of this review’s candidates.")));
    Optional<String> address = validAddress(command.address());
    if (address.isPresent() && candidate.address().isPresent()) {
      throw RollbackException.refused(
          Reason.input(CommissionEvent.ADDRESS, "This candidate already has an email address.")
              .withRemedy("To change it, withdraw the candidate and record them again."));
    }
    Map<String, Value> given = new HashMap<>(command.answers());
    given.putAll(text(CommissionEvent.REASON, command.reason()));
    HoldsReviewRole role =
        new HoldsReviewRole(review.step().appoints().orElseThrow(), Ids.next(context.now()));
    boolean stepDone = review.stepStatus().flatMap(StepStatus::met).isPresent();
    long sequence =
        append(candidate.appointment(review.step(), stepDone, role.commission(), given));
    return enrol(
        candidate.name(),
        address.or(candidate::address),
        role,
        review,
        sequence,
        command.handOver());
  }

  private Optional<IssuedInvitationLink> invite(
      CommissionCommand.InviteReviewer command, CommissionView.OfReview review) {
    if (!review.awaitsInvitation()) {
      throw RollbackException.refused(
          Reason.integrity("review", "This review has no reviewer waiting to be invited."));
    }
    CommissionCommand.RecordCandidate details =
        new CommissionCommand.RecordCandidate(
            review.id(),
            command.name(),
            Optional.of(command.address()),
            0,
            Optional.empty(),
            Optional.empty(),
            Map.of());
    Candidate candidate =
        new Candidate(opened.journal().entries().size() + 1L, candidate(details, review.step()));
    HoldsReviewRole role =
        new HoldsReviewRole(review.step().appoints().orElseThrow(), Ids.next(context.now()));
    List<JournalEvent> events = new ArrayList<>(List.of(candidate.recorded()));
    events.addAll(candidate.appointment(review.step(), true, role.commission(), Map.of()));
    return enrol(
        candidate.name(),
        candidate.address(),
        role,
        review,
        append(events) + 1,
        command.handOver());
  }

  private Optional<IssuedInvitationLink> enrol(
      String name,
      Optional<String> address,
      HoldsReviewRole role,
      CommissionView.OfReview review,
      long sequence,
      boolean handOver) {
    ReviewerEnroller.Enrolled enrolled =
        new ReviewerEnroller(context).enrol(name, address, role, handOver);
    if (AccessEngine.access(opened.caseFile()).excluded().containsKey(enrolled.person())) {
      throw RollbackException.refused(
          Reason.integrity("candidate", "This person cannot be given access to this case.")
              .withRemedy("The business unit can check who has a conflict of interest."));
    }
    if (review.reviewers().stream()
        .anyMatch(
            other ->
                other.standing() != CommissionView.Standing.ENDED
                    && other.person().equals(Optional.of(enrolled.person())))) {
      throw RollbackException.refused(
          Reason.integrity("candidate", "This person is already appointed to this review."));
    }
    if (!InvitedPerson.isProvisional(enrolled.person())) {
      email(List.of(enrolled.person()), sequence);
    }
    return enrolled.link();
  }

  private void ask(CommissionCommand.AskReviewer command, CommissionView.OfReview review) {
    if (!new CaseVisibilityFilter(opened.caseFile(), opened.assessment(), context.person())
        .reads(review.id())) {
      throw RollbackException.refused(
          Reason.authority("Only people who can read the whole review can write to its reviewer.")
              .withRemedy("Ask the business unit to send your request."));
    }
    append(
        List.of(
            new CommissionEvent.ReviewerAsked(
                review.id(),
                command.dueOn(),
                text(CommissionEvent.MESSAGE, Optional.of(command.text())))));
  }

  private void reply(CommissionCommand.ReplyAsReviewer command, CommissionView.OfReview review) {
    long sequence =
        append(
            List.of(
                new CommissionEvent.ReviewerReplied(
                    review.id(),
                    command.request(),
                    text(CommissionEvent.MESSAGE, Optional.of(command.text())))));
    email(
        List.of(review.commission().request(command.request()).orElseThrow().asked().author()),
        sequence);
  }

  private void email(Collection<PersonId> people, long sequence) {
    ReviewerNotifier.enqueue(context, opened.row().id(), people, sequence);
  }

  /**
   * Appends the events and returns the first one's sequence number. A report that breaks a rule
   * would be stored without effect, so it is refused instead: it must not invite anyone.
   */
  private long append(List<JournalEvent> events) {
    List<JournalEntry> all = new CaseCommandHandler(context).append(opened, events).entries();
    List<JournalEntry> added = all.subList(all.size() - events.size(), all.size());
    List<Reason> breaches =
        added.stream()
            .flatMap(entry -> entry.verdict().marks().stream())
            .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
            .map(this::reason)
            .toList();
    RollbackException.refuseIfAny(breaches);
    return added.get(0).sequence();
  }

  private Reason reason(EntryFlag breach) {
    return breach
        .rule()
        .map(context.caller().framework().rules()::get)
        .map(rule -> Reason.of(rule, breach.says()))
        .orElseGet(() -> Reason.integrity("review", breach.says()));
  }

  private static Map<String, Value> text(String key, Optional<String> text) {
    return text.map(typed -> TextInput.strip(typed.replace("\r\n", "\n")))
        .filter(typed -> !typed.isEmpty())
        .<Map<String, Value>>map(typed -> Map.of(key, new Value.Text(typed)))
        .orElse(Map.of());
  }
}
