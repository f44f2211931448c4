package org.candour.engine.commission;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.body.appointment.HoldsReviewRole;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CandidateRecorded;
import org.candour.domain.journal.CommissionEvent.CostRecorded;
import org.candour.domain.journal.CommissionEvent.ReviewerAppointed;
import org.candour.domain.journal.CommissionEvent.ReviewerAsked;
import org.candour.domain.journal.CommissionEvent.ReviewerRemoved;
import org.candour.domain.journal.CommissionEvent.ReviewerReplied;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** The candidates, reviewers, costs and written requests of one review, each oldest first. */
public record Commission(
    List<Candidate> candidates, List<Engagement> engagements, Costs costs, List<Request> requests) {

  /** The gap left by a client that completed the appointing step without naming anyone. */
  public static final String UNNAMED = "Recorded without naming the reviewer.";

  public Commission {
    candidates = List.copyOf(candidates);
    engagements = List.copyOf(engagements);
    requests = List.copyOf(requests);
  }

  /**
   * One reviewer's appointment.
   *
   * @param removal the entry that ended it, if any
   */
  public record Engagement(
      LocalDate from, ReviewerAppointed appointed, Optional<KnownEntry> removal) {
    public boolean isCurrent() {
      return removal.isEmpty();
    }

    /** Returns what the reviewer holds in the partnership's journal. */
    public HoldsReviewRole holding() {
      return new HoldsReviewRole(appointed.role(), appointed.appointment());
    }

    public String whyChosen() {
      return appointed.displayTextOf(CommissionEvent.REASON);
    }

    public String whyEnded() {
      return removal.map(entry -> entry.event().displayTextOf(CommissionEvent.REASON)).orElse("");
    }
  }

  /** A written request or a reply. */
  public record Message(long place, LocalDate day, PersonId author, String text) {
    static Message of(KnownEntry entry) {
      return new Message(
          entry.sequence(),
          entry.happened().day(),
          entry.entry().metadata().by().person(),
          entry.event().displayTextOf(CommissionEvent.MESSAGE));
    }
  }

  /** A written request to the reviewer, with the day by which a reply is wanted. */
  public record Request(Message asked, Optional<LocalDate> by, Optional<Message> reply) {}

  /** Reads a review's commission from a case's journal, or from the part that a user may see. */
  public static Commission in(List<JournalEntry> journal, String review) {
    return of(Journal.of(journal).derive(Relevant.class, Relevant::in).entries(), review);
  }

  /** The entries about commissions. Each of a reviewer's steps asks for them. */
  private record Relevant(List<KnownEntry> entries) {
    static Relevant in(Journal journal) {
      List<JournalEntry> relevant =
          journal.stream()
              .filter(
                  entry ->
                      entry.event() instanceof CommissionEvent
                          || entry.event() instanceof CorrectionEvent.Corrected)
              .toList();
      return new Relevant(Journal.of(relevant).known());
    }
  }

  /** Reads a review's commission from corrected entries. */
  public static Commission of(List<KnownEntry> journal, String review) {
    List<KnownEntry> entries =
        journal.stream()
            .filter(
                entry -> entry.event() instanceof CommissionEvent e && e.review().equals(review))
            .filter(KnownEntry::isActive)
            .toList();
    List<Candidate> candidates = new ArrayList<>();
    List<Engagement> engagements = new ArrayList<>();
    List<Costs.Line> costs = new ArrayList<>();
    List<Request> requests = new ArrayList<>();
    for (KnownEntry entry : entries) {
      LocalDate day = entry.happened().day();
      if (entry.event() instanceof CandidateRecorded recorded) {
        candidates.add(new Candidate(entry.sequence(), recorded));
      } else if (entry.event() instanceof ReviewerAppointed appointed) {
        engagements.add(new Engagement(day, appointed, removalOf(appointed, entries)));
      } else if (entry.event() instanceof CostRecorded cost) {
        costs.add(new Costs.Line(entry.sequence(), day, cost));
      } else if (entry.event() instanceof ReviewerAsked asked) {
        requests.add(
            new Request(Message.of(entry), asked.dueOn(), replyTo(entry.sequence(), entries)));
      }
    }
    return new Commission(candidates, engagements, new Costs(costs), requests);
  }

  private static Optional<KnownEntry> removalOf(
      ReviewerAppointed appointed, List<KnownEntry> entries) {
    return entries.stream()
        .filter(
            entry ->
                entry.event() instanceof ReviewerRemoved removed
                    && removed.appointment().equals(appointed.appointment()))
        .findFirst();
  }

  private static Optional<Message> replyTo(long request, List<KnownEntry> entries) {
    return entries.stream()
        .filter(
            entry -> entry.event() instanceof ReviewerReplied reply && reply.request() == request)
        .findFirst()
        .map(Message::of);
  }

  public Optional<Candidate> candidate(long sequence) {
    return candidates.stream().filter(candidate -> candidate.sequence() == sequence).findFirst();
  }

  /** Returns the appointments that have not been ended in the case. */
  public List<Engagement> current() {
    return engagements.stream().filter(Engagement::isCurrent).toList();
  }

  /** Returns the names of the current reviewers, without any that have been erased. */
  public List<String> reviewerNames() {
    return current().stream()
        .flatMap(engagement -> candidate(engagement.appointed().candidate()).stream())
        .filter(candidate -> !candidate.isErased())
        .map(Candidate::name)
        .toList();
  }

  public Optional<Engagement> current(String appointment) {
    return current().stream()
        .filter(engagement -> engagement.appointed().appointment().equals(appointment))
        .findFirst();
  }

  public boolean isAppointed(Candidate candidate) {
    return current().stream().anyMatch(e -> e.appointed().candidate() == candidate.sequence());
  }

  /** Returns whether a candidate who has not been appointed before quoted less. */
  public boolean hasCheaperThan(Candidate candidate) {
    return candidates.stream()
        .filter(
            other ->
                engagements.stream().noneMatch(e -> e.appointed().candidate() == other.sequence()))
        .anyMatch(other -> other.quote().pence() < candidate.quote().pence());
  }

  public Optional<Request> request(long sequence) {
    return requests.stream().filter(request -> request.asked().place() == sequence).findFirst();
  }

  public List<Request> unanswered() {
    return requests.stream().filter(request -> request.reply().isEmpty()).toList();
  }
}
