package org.candour.application.reviews.reports;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.journal.Redactor;
import org.candour.application.common.request.CapacityFormatter;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.sections.PrintGaps;
import org.candour.application.common.sections.ReportText;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.access.ReportSigners;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.ReportTextChecks;
import org.candour.engine.documents.Comments;
import org.candour.engine.people.Directory;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.reports.ReportContent;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.SendingRule;
import org.candour.engine.reports.SignedVersion;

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
    return of(reviewId, Optional.empty());
  }

  /**
   * The same, as it stood when one of its versions was signed off. Empty if there is no such
   * version.
   *
   * @param version the number of a {@link SignedVersion}; empty for the report as it is now
   */
  Optional<ReportView> of(String reviewId, Optional<Integer> version) {
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    return view.assessment()
        .review(reviewId)
        .filter(review -> ReportView.isAvailable(view, review))
        .flatMap(
            review -> status(view, review, version).map(status -> build(view, review, status)));
  }

  private static Optional<ReportStatus> status(
      CaseView view, ReviewStatus review, Optional<Integer> version) {
    if (version.isEmpty()) {
      return Optional.of(ReportStatus.of(review.review(), view.history()));
    }
    return SignedVersion.all(review, view.history()).stream()
        .filter(signed -> signed.number() == version.get())
        .findFirst()
        .map(signed -> signed.status(view.history()));
  }

  private ReportView build(CaseView view, ReviewStatus review, ReportStatus status) {
    ReportTemplate template = review.type().report().orElseThrow();
    ReportTextChecks checks = new ReportTextChecks(opened.caseFile(), review);
    UncheckedText unchecked = new UncheckedText(checks.outstanding(), checks.recordVersion());
    CaseView named =
        status.fixedVersion().map(submission -> namedAt(view, submission)).orElse(view);
    ReportBody current =
        body(
            record(named, review, Long.MAX_VALUE, status, status.fixedVersion()),
            status,
            status.fixedVersion(),
            unchecked);
    ReportBody shown =
        status
            .fixedVersion()
            .flatMap(
                submission ->
                    asSubmitted(review.review(), submission, named.names(), status, unchecked))
            .orElse(current);

    return new ReportView(
        view,
        review,
        template,
        status,
        new ReportOpening(
            shown.subtitle(),
            shown.opening(),
            status
                .response()
                .filter(entry -> status.state() == ReportStatus.State.SIGNED_OFF)
                .map(entry -> signature(view, status, entry)),
            earlierSignOffs(view, review, status)),
        withPrintGaps(shown.sections(), template, status, view),
        ReportStatus.isDecided(review, template),
        !shown.readsAs(current) || SendingRule.isSuperseded(review, view.history()),
        unchecked,
        SignerChoice.of(
            new ReportSigners(opened.caseFile(), opened.assessment(), review, template), request));
  }

  /** An organisation that is listed after a version was fixed does not change its credits. */
  private ReviewRecord record(
      CaseView view,
      ReviewStatus review,
      long lastEntry,
      ReportStatus status,
      Optional<JournalEntry> fixed) {
    Directory now = request.data().directory();
    return new ReviewRecord(
        view,
        review,
        lastEntry,
        ReportLayout.hasEveryReferral(status),
        ReportLayout.creditsOrganisations(status)
            ? Optional.of(fixed.map(entry -> now.asOf(entry.metadata().recorded())).orElse(now))
            : Optional.empty(),
        ReportLayout.eventOrder(status));
  }

  private List<ReportSection> withPrintGaps(
      List<ReportSection> sections, ReportTemplate template, ReportStatus status, CaseView view) {
    boolean signed = status.state() == ReportStatus.State.SIGNED_OFF;
    List<ReportSection> checked = new ArrayList<>();
    for (ReportSection section : sections) {
      checked.add(section.withGaps(signed ? section.printGaps("") : section.printGaps()));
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

  /** Returns the sign-offs of the versions that were sent before this one. */
  private List<ReportOpening.Replaced> earlierSignOffs(
      CaseView view, ReviewStatus review, ReportStatus status) {
    long fixed = status.fixedVersion().map(JournalEntry::sequence).orElse(Long.MAX_VALUE);
    List<JournalEntry> before =
        view.history().stream().filter(entry -> entry.sequence() < fixed).toList();
    return SignedVersion.all(review, before).stream()
        .filter(version -> ReportLayout.isPlain(status) && version.sent().isPresent())
        .map(
            version ->
                new ReportOpening.Replaced(
                    version.number(), signature(view, status, version.signOff())))
        .toList();
  }

  /** Earlier layouts keep the capacity that was recorded. */
  private ReportView.Act signature(CaseView view, ReportStatus status, JournalEntry entry) {
    ReportView.Act act = ReportView.Act.of(entry, namedAt(view, entry));
    if (!status.hasSummaryPage()) {
      return act;
    }
    String role =
        CapacityFormatter.forOutsiders(
            entry.metadata().by(), request.data(), view.framework(), LondonTime.dayOf(act.at()));
    return new ReportView.Act(act.name(), role, act.at());
  }

  private CaseView namedAt(CaseView view, JournalEntry entry) {
    return view.withNames(request.data().namesAt(entry.metadata().recorded()));
  }

  private Optional<ReportBody> asSubmitted(
      String reviewId,
      JournalEntry submission,
      Map<String, String> names,
      ReportStatus status,
      UncheckedText unchecked) {
    CaseView view =
        new CaseViewBuilder(request)
            .ofCase(
                opened.row().id(), opened.journal(), assessmentAt(submission), opened.assessment())
            .withNames(names);
    return view.assessment()
        .review(reviewId)
        .filter(review -> review.type().report().isPresent())
        .map(
            review ->
                body(
                    record(view, review, submission.sequence(), status, Optional.of(submission)),
                    status,
                    Optional.of(submission),
                    unchecked));
  }

  /**
   * Returns a report's comments, with one of the copies that were sent. Like a submitted report, a
   * copy is rebuilt for its reader from the entries before it.
   *
   * @param version empty for the latest
   */
  ReportCommentsView comments(ReportView report, Optional<Integer> version) {
    return new ReportCommentsView(
        report,
        new ReportSigners(
                opened.caseFile(), opened.assessment(), report.review(), report.template())
            .commenters(),
        report.comments().rounds().stream()
            .filter(round -> version.isEmpty() || version.get() == round.event().version())
            .reduce((earlier, later) -> later)
            .flatMap(round -> copy(report, round)));
  }

  private Optional<ReportCommentsView.Copy> copy(ReportView report, Comments.Round round) {
    String review = report.review().review();
    ReportStatus then =
        ReportStatus.of(
            review,
            report.caseView().history().stream()
                .filter(entry -> entry.sequence() < round.entry().sequence())
                .toList());
    JournalEntry fixed = then.fixedVersion().orElse(round.entry());
    return asSubmitted(
            review, fixed, namedAt(report.caseView(), fixed).names(), then, report.unchecked())
        .map(
            body ->
                new ReportCommentsView.Copy(
                    round, body.subtitle(), body.opening(), body.sections()));
  }

  /** Assesses the case without later entries, or the meanings of later versions of the policy. */
  private Assessment assessmentAt(JournalEntry submission) {
    Instant at = submission.metadata().recorded();
    CaseFile then =
        request
            .data()
            .asCaseFile(
                opened.row().id(),
                opened.journal().entries().stream()
                    .filter(entry -> entry.sequence() <= submission.sequence())
                    .toList());
    Assessment assessment = Engine.assess(then, at, at);
    int latest =
        assessment.all().stream()
            .mapToInt(ReviewStatus::version)
            .reduce(meanings(submission).version(), Math::max);
    return latest >= then.frameworks().newest()
        ? assessment
        : Engine.assess(then.withFrameworks(then.frameworks().upTo(latest)), at, at);
  }

  /** A submission that stores no version is taken to have used the one that was in force. */
  private DeclaredMeanings meanings(JournalEntry submission) {
    FrameworkHistory policy = request.data().history();
    Optional<Integer> stored = Optional.empty();
    if (submission.event() instanceof ReportEvent.ReportRedirected redirected) {
      stored = redirected.meanings();
    } else if (submission.event() instanceof ReportEvent.ReportSubmitted submitted) {
      stored = submitted.meanings();
    }
    return stored
        .or(
            () ->
                policy
                    .on(LondonTime.dayOf(submission.metadata().recorded()))
                    .map(Framework::version))
        .map(version -> DeclaredMeanings.asAt(policy, version))
        .orElseGet(() -> DeclaredMeanings.current(policy));
  }

  private ReportBody body(
      ReviewRecord record,
      ReportStatus status,
      Optional<JournalEntry> fixed,
      UncheckedText unchecked) {
    RestrictedWords restricted = RestrictedContent.in(opened.journal().entries()).words();
    RestrictedWords hidden =
        editing
            ? AccessEngine.visibility(opened.caseFile(), opened.assessment(), request.person())
                .restricted()
                .words()
            : restricted;
    ReportMaterial material =
        ReportMaterial.of(
            record,
            status,
            fixed
                .map(this::meanings)
                .orElseGet(() -> DeclaredMeanings.current(request.data().history())),
            restricted,
            // The day is fixed at submission, so that a birthday does not outdate the report.
            LondonTime.dayOf(
                fixed.map(entry -> entry.metadata().recorded()).orElse(request.now())));
    ReportContent content =
        new ReportContent(material.template(), status, record.answers(), record.plan());
    ReportGaps gaps = new ReportGaps(material, content, unchecked);

    List<ReportSection> sections = new ArrayList<>();
    for (ReportTemplate.Section template : material.template().sections()) {
      ReportSection section = section(template, sections.size() + 1, material, content, hidden);
      sections.add(section.withGaps(gaps.of(section)));
    }
    return status.hasSummaryPage()
        ? ReportComposer.compose(material, sections, content.actions())
        : EarlierLayouts.compose(status, sections);
  }

  private static ReportSection section(
      ReportTemplate.Section section,
      int number,
      ReportMaterial material,
      ReportContent content,
      RestrictedWords hidden) {
    ReportStatus status = material.status();
    RestrictedWords restricted = material.restricted();
    Optional<Value> saved = status.savedText(section.id());
    ReportText draft = material.texts().text(section).map(restricted::withholdFrom);
    ReportText besideAnswers =
        material.texts().besideAnswers(section).map(restricted::withholdFrom);
    Optional<JournalEntry> edit = saved.map(value -> status.edits().get(section.id()));
    boolean replaced = ReportLayout.isConcise(status) && status.answersReplaceCopies(section.id());
    ReportText text =
        edit.map(
                entry ->
                    ReportText.stored(
                        hidden.withholdFrom(text(saved.orElseThrow())), entry.event().answers()))
            .orElse(replaced ? besideAnswers : draft);

    List<ReportQuestion> questions =
        questions(section, content, material.texts(), restricted, hidden);
    ReportText recorded =
        questions.stream().allMatch(ReportQuestion::listed) ? draft : besideAnswers;
    SectionBoxesBuilder builder = new SectionBoxesBuilder(material, section, hidden);
    SectionBoxes boxes =
        builder.build(status.revision(section.id()) == 0 ? recorded : text, recorded, questions);
    return new ReportSection(
        section,
        number,
        material.tables().leadingTables(section),
        material.tables().genogram(section, material.dayOfAges()),
        status.hasAgencyBoxes(section.id()) ? builder.joined(boxes) : text,
        material
            .tables()
            .trailingTables(
                section,
                status.hasSummaryPage()
                    ? material.events().printed()
                    : material.record().keyEvents(material.template()),
                content.actions()),
        draft.asPlain(),
        status.revision(section.id()),
        edit.map(entry -> ReportView.Act.of(entry, material.record().view())),
        content.isWritten(section),
        List.of(),
        questions,
        content.recommendations(section).stream()
            .map(ReportViewBuilder::text)
            .map(hidden::withholdFrom)
            .toList(),
        boxes,
        List.of(),
        List.of());
  }

  static String text(Value saved) {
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
}
