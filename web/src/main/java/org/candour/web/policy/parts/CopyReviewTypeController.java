package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.NameValidator;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.ReviewCopy;
import org.candour.web.common.AbstractController;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/** Adds a review type to the draft from blank, or by copying an existing one. */
@Path("p/{partnership}/policy/draft/another-review")
@Controller
@RequestScoped
public class CopyReviewTypeController extends AbstractController {
  private static final String LIKE = "like";
  private static final String NAME = "name";
  private static final String CATEGORY = "category";
  private static final String USUAL_CATEGORY = "learning review";

  /** No review type can have this id. */
  private static final String BLANK = "_blank";

  @Inject DraftLoader drafts;
  @Inject DraftSaver saver;

  /**
   * View model of the form.
   *
   * @param seen the draft revision that it is based on
   */
  public record CopyPage(
      String action, String back, String seen, List<PolicyFieldView> fields, ErrorSummary errors) {}

  @GET
  public Response form() {
    return show(
        200,
        drafts.open(caller()),
        PolicyFormAdapter.initialFormData(Map.of(CATEGORY, List.of(USUAL_CATEGORY))),
        List.of());
  }

  @POST
  public Response send(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    EditablePolicy policy = saver.text(draft, DraftSaver.baseRevision(draft, formData));
    List<PolicyFieldError> errors = new ArrayList<>();
    boolean blank = formData.is(LIKE, BLANK);
    if (!blank && !policy.keys("reviews").containsKey(formData.text(LIKE))) {
      errors.add(
          new PolicyFieldError(LIKE, "Select a type of review to copy, or start from blank"));
    }
    if (formData.text(NAME).isEmpty()) {
      errors.add(new PolicyFieldError(NAME, "Enter a name for the new type of review"));
    } else {
      NameValidator.problem(
              formData.text(NAME),
              policy.lexicon().options(List.of("reviews"), "", Map.of()).stream()
                  .map(PolicyFormOption::label)
                  .toList())
          .ifPresent(problem -> errors.add(new PolicyFieldError(NAME, problem)));
    }
    if (!errors.isEmpty()) {
      return show(
          422,
          draft,
          formData,
          errors.stream()
              .map(
                  policyFieldError ->
                      FieldError.input(
                          PolicyFieldView.id(policyFieldError.name()), policyFieldError.message()))
              .toList());
    }
    ReviewCopy.Added copy =
        blank
            ? ReviewCopy.blank(
                policy,
                formData.text(NAME),
                categories(policy).stream()
                    .map(PolicyFormOption::value)
                    .filter(formData.text(CATEGORY)::equals)
                    .findFirst()
                    .orElse(USUAL_CATEGORY))
            : ReviewCopy.of(policy, formData.text(LIKE), formData.text(NAME));
    return saver.save(
        draft,
        formData,
        copy.text(),
        revision -> OpenDraft.withSaved(draft.pathwayUrl("reviews." + copy.id()), revision),
        (status, against) -> show(status, drafts.open(caller()), formData, against));
  }

  private Response show(int status, OpenDraft draft, FormData formData, List<FieldError> errors) {
    List<PolicyFormOption> reviews =
        draft
            .read()
            .text()
            .map(policy -> policy.lexicon().options(List.of("reviews"), "", Map.of()))
            .orElse(List.of());
    PolicyFieldView.Factory maker =
        new PolicyFieldView.Factory(
            draft,
            "",
            Map.of(),
            formData,
            errors.stream()
                .map(
                    fieldError ->
                        new PolicyFieldError(fieldError.control(), fieldError.reason().message()))
                .toList());
    CopyPage page =
        new CopyPage(
            draft.url() + "/another-review",
            draft.chaptersUrl(),
            draft.revisionToken(draft.draft().draft().revision()),
            List.of(
                maker.customField(
                    LIKE,
                    "radios",
                    "What do you want to start from?",
                    Stream.concat(
                            Stream.of(new PolicyFormOption(BLANK, "Start from blank", "")),
                            reviews.stream()
                                .map(
                                    review ->
                                        new PolicyFormOption(
                                            review.value(), "A copy of: " + review.label(), "")))
                        .toList()),
                maker.customField(NAME, "text", "Name of the new type of review", List.of()),
                maker.customField(
                    CATEGORY,
                    "select",
                    "If it is not a copy, which category is it, for comparison with other partnerships?",
                    draft
                        .read()
                        .text()
                        .map(CopyReviewTypeController::categories)
                        .orElse(List.of()))),
            ErrorSummary.of(errors));
    return PageResponses.show(
        status,
        "policy/parts/another.vm",
        draft.page("Add a type of review").failing(!errors.isEmpty()),
        page);
  }

  private static List<PolicyFormOption> categories(EditablePolicy policy) {
    return policy.lexicon().options(List.of("concepts"), "", Map.of());
  }
}
