package org.candour.application.cases.papers;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.ReviewChain;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.FactChecks;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.text.FrameworkNames;
import org.candour.engine.validation.Journal;

/**
 * Tells those who decide how a review's fact checks and its questions to agencies stand. It says
 * nothing to someone who does not read the review.
 *
 * @param journal the entries that the reader may see, up to the time in question
 */
public record AgencyEnquiries(CaseView view, ReviewStatus review, Journal journal) {
  /** Takes them as they stand now. */
  public static AgencyEnquiries of(CaseView view, ReviewStatus review) {
    return new AgencyEnquiries(view, review, Journal.of(view.history()));
  }

  /** Returns a sentence for each fact check and each question that is waiting for an agency. */
  public List<String> stillOpen() {
    return Stream.concat(
            documents().flatMap(document -> openCheck(document).stream()), openQuestions())
        .toList();
  }

  /** Says of each document how many agencies were asked to check it, and what came of that. */
  public List<String> factChecks() {
    return documents().flatMap(document -> outcome(document).stream()).toList();
  }

  private Stream<ReviewDocument> documents() {
    return view.reads(review.review()) ? ReviewDocument.of(review.type()).stream() : Stream.empty();
  }

  private FactChecks checksOf(ReviewDocument document) {
    return new FactChecks(new ReviewDocuments(review, journal.known()), document.id());
  }

  private boolean isReadable(FactChecks.Check check) {
    return view.showsAnswers(check.entry().sequence());
  }

  private Optional<String> outcome(ReviewDocument document) {
    List<FactChecks.Check> checks =
        checksOf(document).all().stream().filter(this::isReadable).toList();
    if (checks.isEmpty()) {
      return Optional.empty();
    }
    long agencies = checks.stream().map(FactChecks.Check::agency).distinct().count();
    List<Comments.Comment> comments =
        checks.stream()
            .flatMap(check -> check.replies().stream())
            .filter(reply -> !reply.event().nothing())
            .toList();
    return Optional.of(
        "We sent a draft of “%s” to %s, and received %s."
            .formatted(
                document.name(), Plural.count(agencies, "agency", "agencies"), count(comments)));
  }

  private static String count(List<Comments.Comment> comments) {
    if (comments.isEmpty()) {
      return "no comments";
    }
    String accepted = comments.size() == 1 ? "accepted" : "all accepted";
    return Plural.count(comments.size(), "comment")
        + " ("
        + Comments.unresolved(comments).orElse(accepted)
        + ")";
  }

  private Optional<String> openCheck(ReviewDocument document) {
    FactChecks checks = checksOf(document);
    List<String> awaited =
        checks.latestByAgency().values().stream()
            .filter(check -> isReadable(check) && checks.isOpen(check) && !check.hasReplied())
            .map(check -> name(check.agency()) + " has not replied" + due(check.event().closes()))
            .toList();
    return awaited.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "The fact check of “%s” is still open. %s"
                .formatted(document.name(), String.join(" ", awaited)));
  }

  /** A review that opened decided also has the questions about the returns that it was given. */
  private Stream<String> openQuestions() {
    if (!view.reads(review.review())) {
      return Stream.empty();
    }
    List<String> reviews =
        Stream.concat(
                Stream.of(review.review()), ReviewChain.in(journal).decidedIn(review.review()))
            .toList();
    return AgencyQuestion.in(journal, view.assessment()).stream()
        .filter(question -> reviews.contains(question.asked().review()))
        .filter(question -> question.status().isOwed() && question.text().isPresent())
        .map(
            question ->
                "A question to "
                    + name(question.agency())
                    + " is still open"
                    + due(question.dueOn()));
  }

  private String name(String agency) {
    return FrameworkNames.agency(view.framework(), agency);
  }

  private static String due(LocalDate day) {
    return " (due " + LondonTime.format(day) + ").";
  }
}
