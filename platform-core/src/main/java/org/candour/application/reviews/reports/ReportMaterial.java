package org.candour.application.reviews.reports;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.cases.papers.AgencyReplies;
import org.candour.application.cases.papers.AnswerLayout;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.PaperAnswer;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.form.Field;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.LaterReply;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReviewAnswer;

/**
 * What one version of a report is made from.
 *
 * @param subjects also holds the meanings from which its sentences are made
 * @param restricted the words to withhold from every reader
 * @param day the day on which it was submitted, or else today
 */
record ReportMaterial(
    ReviewRecord record,
    ReportStatus status,
    ReportDrafter tables,
    SectionTextDrafter texts,
    SourcedTextReader copies,
    ReportEvents events,
    PaperSubjects subjects,
    RestrictedWords restricted,
    LocalDate day) {

  static ReportMaterial of(
      ReviewRecord record,
      ReportStatus status,
      DeclaredMeanings meanings,
      RestrictedWords restricted,
      LocalDate day) {
    ReportTemplate template = record.review().type().report().orElseThrow();
    return new ReportMaterial(
        record,
        status,
        new ReportDrafter(
            record,
            template,
            ReportLayout.of(status),
            ReportLayout.tabulatesDeaths(status),
            ReportLayout.isConcise(status),
            status.hasSummaryPage(),
            ReportLayout.isPlain(status)),
        new SectionTextDrafter(record, template, status),
        new SourcedTextReader(record, template, restricted),
        ReportEvents.of(record, template, status),
        PaperSubjects.of(record.view(), record.journal(), meanings),
        restricted,
        day);
  }

  ReportTemplate template() {
    return tables.template();
  }

  /** Returns the day of the genogram's ages. Earlier layouts gave them as at submission. */
  LocalDate dayOfAges() {
    return status.hasSummaryPage() ? subjects.dayOfAges(day) : day;
  }

  AnswerLayout layout() {
    return isPlain()
        ? AnswerLayout.plain(subjects.meanings(), restricted, template().labels())
        : new AnswerLayout(subjects.meanings(), restricted);
  }

  /** See {@link ReportLayout#isPlain}. */
  boolean isPlain() {
    return ReportLayout.isPlain(status);
  }

  /** Returns what page 1 prints beside an answer. Earlier layouts print the question. */
  String label(Field question) {
    return isPlain() ? layout().label(question) : question.label();
  }

  /**
   * Names a section. Leaving out the empty ones changes their numbers, so a plain report gives
   * none.
   */
  String placeOf(ReportTemplate.Section section) {
    return isPlain()
        ? "“" + section.name() + "”"
        : "section " + (template().sections().indexOf(section) + 1);
  }

  /** Whether a question is declared to have a meaning. A guess does not count. */
  boolean means(Field question, Meaning meaning) {
    return subjects.meanings().of(question) == meaning;
  }

  boolean isAskedAtDecision(String id) {
    return tables.decided().stream()
        .flatMap(step -> step.step().questions().stream())
        .anyMatch(question -> question.field().id().equals(id));
  }

  /** Returns an answer with its source, and for each subject if they differ. */
  PaperAnswer cite(ReviewAnswer answer) {
    return PaperAnswer.of(answer, record.answers().attribution(answer))
        .withText(sharedText(answer).orElseGet(() -> tables.forEachSubject(answer)));
  }

  /** A name or a death is always said to be someone's. */
  private Optional<String> sharedText(ReviewAnswer answer) {
    Field fact = answer.field();
    if (answer.origin() != ReviewAnswer.Origin.FACT
        || !record.answers().facts().hasSeveralSubjects()
        || fact.meaning() == Meaning.SUBJECT_NAME
        || fact.meaning() == Meaning.SUBJECT_DEATH) {
      return Optional.empty();
    }
    List<String> texts =
        SubjectView.all(record.family(), record.answers().facts()).stream()
            .map(subject -> fact.displayText(subject.worded().facts().of(fact.id())))
            .distinct()
            .toList();
    return texts.size() == 1 ? Optional.of(texts.get(0)) : Optional.empty();
  }

  /** Returns the first section that is drafted from the account of what happened. */
  Optional<ReportTemplate.Section> accountSection() {
    List<String> accounts =
        Stream.concat(
                record.view().framework().facts().values().stream(),
                record.review().type().questions())
            .filter(field -> means(field, Meaning.ACCOUNT))
            .map(Field::id)
            .toList();
    return template().sections().stream()
        .filter(section -> !Collections.disjoint(section.answers(), accounts))
        .findFirst();
  }

  /**
   * Returns the latest check of a section's text. One after the sign-off is no part of the report.
   */
  Optional<JournalEntry> lastCheck(String section) {
    long signed =
        status
            .response()
            .filter(entry -> status.state() == ReportStatus.State.SIGNED_OFF)
            .map(JournalEntry::sequence)
            .orElse(Long.MAX_VALUE);
    return record.view().history().stream()
        .filter(
            entry ->
                entry.sequence() < signed
                    && entry.event() instanceof ReportEvent.ReportTextChecked check
                    && check.review().equals(record.review().review())
                    && check.sections().contains(section))
        .reduce((earlier, later) -> later);
  }

  /** Returns the replies to questions that the agencies' boxes start with. */
  List<LaterReply> copiedReplies() {
    return record.answers().laterReplies(template()).stream()
        .filter(reply -> reply.copied() && (reply.sent().isNil() || status.hasLaterReplies()))
        .toList();
  }

  /** Returns the agencies' replies to each request that the report draws on. */
  List<AgencyReplies> replies() {
    return AgencyReplies.of(record.view(), record.review(), record.journal()).stream()
        .filter(kind -> template().drawsOn(record.review().type(), kind.step().id()))
        .toList();
  }
}
