package org.candour.application.reviews.reports;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.common.journal.Redactor;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.ReportSigners;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.ReportTextChecks;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;

/**
 * Builds a {@link ReportView}. A submitted report is rebuilt from the entries before its
 * submission, so later entries do not change what the chair signed, but an erasure or a restriction
 * reaches it.
 *
 * @param editing whether saved text keeps the restricted words that the caller may read. Otherwise
 *     they are withheld from everyone.
 */
record ReportViewBuilder(
    RequestContext request, RequestContext.OpenedCase opened, boolean editing) {
  ReportViewBuilder(RequestContext request, RequestContext.OpenedCase opened) {
    this(request, opened, false);
  }

  /** Empty if the review has no report, or the caller may not read it. */
  Optional<ReportView> of(String reviewId) {
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    return view.assessment()
        .review(reviewId)
        .filter(review -> ReportView.isAvailable(view, review))
        .map(review -> build(view, review, review.type().report().orElseThrow()));
  }

  private ReportView build(CaseView view, ReviewStatus review, ReportTemplate template) {
    ReportStatus status = ReportStatus.of(review.review(), view.history());
    ReportLayout layout = ReportLayout.of(status);
    ReportTextChecks checks = new ReportTextChecks(opened.caseFile(), review);
    UncheckedText unchecked = new UncheckedText(checks.outstanding(), checks.recordVersion());
    List<ReportSection> current =
        sections(
            new ReviewRecord(view, review, Long.MAX_VALUE, ReportLayout.hasEveryReferral(status)),
            template,
            status,
            layout,
            unchecked);
    List<ReportSection> shown =
        status
            .fixedVersion()
            .flatMap(submission -> asSubmitted(review.review(), submission, status, unchecked))
            .orElse(current);
    return new ReportView(
        view,
        review,
        template,
        status,
        withPrintGaps(shown, template, status, view),
        ReportStatus.isDecided(review, template),
        !content(shown).equals(content(current))
            || SendingRule.isSuperseded(review, view.history()),
        unchecked,
        SignerChoice.of(
            new ReportSigners(opened.caseFile(), opened.assessment(), review, template), request));
  }

  private List<ReportSection> withPrintGaps(
      List<ReportSection> sections, ReportTemplate template, ReportStatus status, CaseView view) {
    boolean signed = status.state() == ReportStatus.State.SIGNED_OFF;
    List<ReportSection> checked = new ArrayList<>();
    for (ReportSection section : sections) {
      checked.add(
          section.withGaps(signed ? PrintGaps.in(section.printed(), "") : section.printGaps()));
    }
    String signer =
        status.awaitedChair().map(chair -> PersonNames.nameOf(view.names(), chair)).orElse("");
    checked.set(
        0,
        checked
            .get(0)
            .withGaps(
                PrintGaps.around(
                    LetterheadService.texts(request),
                    Stream.of(template.name(), template.recipient(), signer))));
    return checked;
  }

  private Optional<List<ReportSection>> asSubmitted(
      String reviewId, JournalEntry submission, ReportStatus status, UncheckedText unchecked) {
    Instant at = submission.metadata().recorded();
    List<JournalEntry> earlier =
        opened.journal().entries().stream()
            .filter(entry -> entry.sequence() <= submission.sequence())
            .toList();
    Assessment then = Engine.assess(request.data().asCaseFile(opened.row().id(), earlier), at, at);
    CaseView view =
        new CaseViewBuilder(request)
            .ofCase(opened.row().id(), opened.journal(), then, opened.assessment());
    return view.assessment()
        .review(reviewId)
        .flatMap(
            review ->
                review
                    .type()
                    .report()
                    .map(
                        template ->
                            sections(
                                new ReviewRecord(
                                    view,
                                    review,
                                    submission.sequence(),
                                    ReportLayout.hasEveryReferral(status)),
                                template,
                                status,
                                ReportLayout.of(submission),
                                unchecked)));
  }

  private static List<List<Object>> content(List<ReportSection> sections) {
    return sections.stream()
        .map(
            section ->
                List.<Object>of(
                    section.leadingTables(),
                    section.genogram(),
                    section.content(),
                    section.answers(),
                    section.recommendations(),
                    section.trailingTables()))
        .toList();
  }

  private List<ReportSection> sections(
      ReviewRecord record,
      ReportTemplate template,
      ReportStatus status,
      ReportLayout layout,
      UncheckedText unchecked) {
    ReportDrafter drafter =
        new ReportDrafter(
            record,
            template,
            layout,
            ReportLayout.tabulatesDeaths(status),
            ReportLayout.isConcise(status));
    SectionTextDrafter texts = new SectionTextDrafter(record, template, status);
    ReportContent content = new ReportContent(template, status, record.answers(), record.plan());
    ReportGaps gaps = new ReportGaps(content, record.family().subjects(), unchecked);
    // ages are fixed at submission, so that a birthday does not outdate the report
    LocalDate agesOn =
        LondonTime.dayOf(
            status.fixedVersion().map(entry -> entry.metadata().recorded()).orElse(request.now()));
    RestrictedWords restricted = RestrictedContent.in(opened.journal().entries()).words();
    RestrictedWords hidden =
        editing
            ? AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
                .restricted()
                .words()
            : restricted;
    List<ReportSection> sections = new ArrayList<>();
    for (ReportTemplate.Section section : template.sections()) {
      Optional<Value> saved = status.savedText(section.id());
      ReportText draft = texts.text(section).map(restricted::withholdFrom);
      ReportText besideAnswers = texts.besideAnswers(section).map(restricted::withholdFrom);
      boolean concise = ReportLayout.isConcise(status);
      Optional<JournalEntry> edit = saved.map(value -> status.edits().get(section.id()));
      ReportText text =
          edit.map(
                  entry ->
                      ReportText.stored(
                          hidden.withholdFrom(text(saved.orElseThrow())), entry.event().answers()))
              .orElse(concise && status.answersReplaceCopies(section.id()) ? besideAnswers : draft);
      List<String> recommendations =
          content.recommendations(section).stream()
              .map(ReportViewBuilder::text)
              .map(hidden::withholdFrom)
              .toList();
      List<ReportQuestion> questions = questions(section, content, texts, restricted, hidden);
      sections.add(
          new ReportSection(
              section,
              sections.size() + 1,
              drafter.leadingTables(section),
              drafter.genogram(section, agesOn),
              text,
              drafter.trailingTables(section, content.actions()),
              draft.asPlain(),
              besideAnswers,
              status.revision(section.id()),
              edit.map(entry -> ReportView.Act.of(entry, record.view())),
              content.isWritten(section),
              editing
                  ? gaps.of(
                      section,
                      restricted.withholdFrom(text.asPlain()),
                      questions(section, content, texts, restricted, restricted),
                      recommendations.stream().map(restricted::withholdFrom).toList())
                  : gaps.of(section, text.asPlain(), questions, recommendations),
              questions,
              printed(questions, concise, text),
              recommendations));
    }
    return sections;
  }

  private static String text(Value saved) {
    if (saved instanceof Value.Erased) {
      return Redactor.MARKER;
    }
    return saved instanceof Value.Text text ? text.text() : "";
  }

  private static List<ReportQuestion> questions(
      ReportTemplate.Section section,
      ReportContent content,
      SectionTextDrafter texts,
      RestrictedWords restricted,
      RestrictedWords hidden) {
    List<ReportQuestion> questions = new ArrayList<>();
    int from = 0;
    for (PathwayQuestion question : content.questions(section)) {
      int to = section.answers().indexOf(question.field().id()) + 1;
      List<String> sources = section.answers().subList(from, to);
      boolean listed = content.isListed(section, question);
      questions.add(
          new ReportQuestion(
              question.field().id(),
              question.field().label(),
              question.field().hint(),
              ReportContent.isRequired(question),
              content
                  .answer(question)
                  .map(ReportViewBuilder::text)
                  .map(hidden::withholdFrom)
                  .orElse(""),
              listed,
              sources,
              listed ? "" : restricted.withholdFrom(texts.answer(section, sources))));
      from = to;
    }
    return questions;
  }

  /** A section's heading stands for its only question, unless other text comes between them. */
  private static List<Passage> printed(
      List<ReportQuestion> questions, boolean concise, ReportText text) {
    List<Passage> passages = new ArrayList<>();
    for (ReportQuestion question : questions) {
      if (question.answer().isEmpty()) {
        continue;
      }
      if (!concise) {
        passages.add(new Passage.Answer(question.label(), question.answer()));
        continue;
      }
      if (questions.size() > 1 || !text.isEmpty()) {
        passages.add(new Passage.Subheading(question.label()));
      }
      passages.addAll(ReportText.markdown(question.answer()).passages());
    }
    return passages;
  }
}
