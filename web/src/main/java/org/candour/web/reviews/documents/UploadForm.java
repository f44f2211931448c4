package org.candour.web.reviews.documents;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.DocumentVersion;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.text.FrameworkNames;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.Question;

/**
 * View model of the form that attaches the next version of a document.
 *
 * @param id the id of the file input, to which an error about the missing document links
 * @param attached links to the latest version of each target
 * @param warning shown while the latest version is one that was sent back; otherwise empty
 * @param targets what it can be attached to; several if the user chooses an agency
 * @param then the path below the case to return to
 */
public record UploadForm(
    String id,
    String name,
    String hint,
    boolean required,
    List<Link> attached,
    String warning,
    String templateHref,
    String action,
    List<Question.Pick> targets,
    String then,
    String error) {

  /**
   * Builds the form.
   *
   * @param agencies those whose document the user may attach, if each agency has its own
   * @param page the URL of the page that shows the form
   */
  static UploadForm of(
      CaseView view,
      ReviewStatus review,
      ReviewDocument document,
      Collection<String> agencies,
      String page,
      List<FieldError> errors) {
    String base = CaseHeader.url(view);
    String id = FormAnswers.ANSWER + document.id();
    ReviewDocuments documents = ReviewDocuments.of(review, view.history());
    List<Optional<String>> owners =
        document.isPerAgency()
            ? agencies.stream().map(Optional::of).toList()
            : List.of(Optional.empty());
    PathwayQuestion question = document.question();
    return new UploadForm(
        id,
        document.name(),
        question.field().hint().orElse(""),
        question.rule().isPresent()
            || (document.step().doneWith().isPresent() && !document.signOffs().isEmpty()),
        owners.stream()
            .flatMap(agency -> documents.latest(document.id(), agency).stream())
            .filter(
                version ->
                    review.step(document.step().id()).filter(StepStatus::isDone).isPresent()
                        || !documents.cameWithEarlierReply(version))
            .map(version -> link(view, version, owners.size() > 1))
            .toList(),
        documents
            .sentBack(document)
            .filter(
                sent -> documents.latest(document.id(), sent.agency()).equals(Optional.of(sent)))
            .map(
                sent ->
                    "Version %d was sent back for changes. Attach a new version, or the same one will be submitted again."
                        .formatted(sent.number()))
            .orElse(""),
        DocumentUrls.template(view.caller(), review, document),
        base + "/files",
        owners.stream()
            .map(
                agency ->
                    new Question.Pick(
                        String.join(
                            "/",
                            review.review(),
                            document.step().id(),
                            agency.orElse(""),
                            document.id()),
                        agency
                            .map(found -> FrameworkNames.agency(view.framework(), found))
                            .orElse(""),
                        false))
            .toList(),
        page.substring(base.length()),
        FieldError.messageFor(id, errors));
  }

  public String document() {
    return id.substring(FormAnswers.ANSWER.length());
  }

  /** Returns the name of its input on a step's form. */
  public String field() {
    return "file-" + id;
  }

  private static Link link(CaseView view, DocumentVersion version, boolean withAgency) {
    String agency =
        version
            .agency()
            .filter(id -> withAgency)
            .map(id -> ", " + FrameworkNames.agency(view.framework(), id))
            .orElse("");
    return Link.to(
        version.fileName() + " (version " + version.number() + agency + ")",
        DocumentUrls.download(view, version));
  }
}
