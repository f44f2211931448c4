package org.candour.web.reviews.documents;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Answer;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.documents.Comments;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.reports.SendingRule;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of the documents on a step's form.
 *
 * @param toRead the documents that the form links to, and those that it signs off
 * @param uploads the documents that are attached at this step
 */
public record StepDocuments(List<Link> toRead, List<UploadForm> uploads) {
  public static final StepDocuments NONE = new StepDocuments(List.of(), List.of());

  /**
   * Builds it for the form that completes a step.
   *
   * @param agencies those for which the form can be sent, if each agency answers the step
   * @param page the URL of the form
   */
  public static StepDocuments of(
      CaseView view,
      String reviewId,
      String step,
      Collection<String> agencies,
      String page,
      List<FieldError> errors) {
    ReviewStatus review = view.assessment().review(reviewId).orElseThrow();
    Optional<ReviewDocument> outsideReport =
        ReviewDocument.outsideReport(review.type(), step)
            .filter(document -> !SendingRule.isSignedOff(review, view.history()));
    return new StepDocuments(
        toRead(view, review, step),
        Stream.concat(ReviewDocument.of(review.type()).stream(), outsideReport.stream())
            .filter(document -> document.isOnFormOf(step) && !view.caller().closed())
            .filter(
                document ->
                    document
                        .question()
                        .onlyWhen()
                        .map(
                            when -> when.evaluate(view.assessment().facts()).answer() == Answer.YES)
                        .orElse(true))
            .map(document -> UploadForm.of(view, review, document, agencies, page, errors))
            .filter(upload -> !upload.targets().isEmpty())
            .toList());
  }

  /** Whether the form attaches this question's document, and so concerns its latest version. */
  public boolean attaches(PathwayQuestion question) {
    return uploads.stream().anyMatch(upload -> upload.document().equals(question.field().id()));
  }

  /** Builds it for a decision at a meeting, where a document is attached on its own page. */
  public static StepDocuments atMeeting(CaseView view, ReviewStatus review, String step) {
    Stream<Link> own =
        ReviewDocument.of(review.type()).stream()
            .filter(document -> document.step().id().equals(step))
            .map(document -> pageLink(view, review, document, ": attach it or read it"));
    return new StepDocuments(
        Stream.concat(toRead(view, review, step).stream(), own).toList(), List.of());
  }

  private static List<Link> toRead(CaseView view, ReviewStatus review, String step) {
    ReviewDocuments documents = ReviewDocuments.of(review, view.history());
    List<Link> links = new ArrayList<>();
    PeriodReportTemplate.of(review.type())
        .ifPresent(
            report ->
                links.add(
                    Link.to(
                        report
                                .draftingStep(review.type())
                                .filter(drafting -> drafting.id().equals(step))
                                .isPresent()
                            ? "The report drafted from the records. Send it from there, or attach your own version below"
                            : "The report, with any changes to the records since its figures were frozen",
                        Urls.inPartnership(view.caller(), "reports")
                            + "?reference="
                            + Urls.encode(view.reference()))));
    for (ReviewDocument document : ReviewDocument.of(review.type())) {
      if (document.signOffs().stream().anyMatch(signOff -> signOff.id().equals(step))) {
        String unresolved =
            Comments.unresolved(Comments.on(documents, document.id()).all())
                .map(counts -> " (" + counts + ")")
                .orElse("");
        documents
            .latest(document.id(), Optional.empty())
            .ifPresent(
                latest ->
                    links.add(
                        pageLink(view, review, document, ": versions and comments" + unresolved)));
      } else if (document.rules().linkedFrom().contains(step)) {
        // A person who does not read the review cannot see its sign-off, and is shown only the
        // issued version.
        (view.reads(review.review())
                ? documents.issued(document)
                : documents.latest(document.id(), Optional.empty()))
            .ifPresent(
                version ->
                    links.add(
                        Link.to(
                            document.name() + " (version " + version.number() + ")",
                            DocumentUrls.download(view, version))));
      }
    }
    return links;
  }

  private static Link pageLink(
      CaseView view, ReviewStatus review, ReviewDocument document, String suffix) {
    return Link.to(
        document.name() + suffix, DocumentUrls.page(view, review.review(), document.id()));
  }

  /**
   * Builds a form's question. One that signs a document off lists its versions, with the latest
   * selected.
   */
  public static Question question(
      CaseView view,
      String review,
      PathwayQuestion question,
      FormData form,
      List<FieldError> errors) {
    Field field = question.field();
    List<Option> versions =
        question.document().signsOff().isEmpty() ? List.of() : versions(view, review, field.id());
    if (versions.isEmpty()) {
      return Question.of(question, form, errors);
    }
    String name = FormAnswers.ANSWER + field.id();
    FormData chosen = form.text(name).isEmpty() ? form.with(name, versions.get(0).id()) : form;
    Field choice =
        new Field(
            field.id(),
            "Which version of “" + field.label() + "” was considered?",
            field.hint(),
            FieldKind.CHOICE,
            versions,
            true);
    return Question.of(name, choice, question.rule(), false, chosen, errors);
  }

  private static List<Option> versions(CaseView view, String review, String document) {
    return view.assessment().review(review).stream()
        .flatMap(
            status ->
                ReviewDocuments.of(status, view.history())
                    .versions(document, Optional.empty())
                    .stream())
        .filter(version -> !version.isErased())
        .sorted(Comparator.comparingInt(DocumentVersion::number).reversed())
        .map(StepDocuments::option)
        .toList();
  }

  private static Option option(DocumentVersion version) {
    String number = Integer.toString(version.number());
    String attached = LondonTime.format(version.attached().recorded());
    return new Option(
        number, "Version " + number + ": " + version.fileName() + ", attached " + attached);
  }
}
