package org.candour.web.policy.parts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.NameValidator;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.ReviewCopy;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/** Adds a review type to the draft from blank, or by copying an existing one. */
@Path("p/{partnership}/policy/draft/another-review")
public class CopyReviewTypeController extends AbstractPageController {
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
      String action,
      String back,
      String seen,
      Map<String, String> origins,
      Map<String, String> categories) {}

  @GET
  public Response form() {
    OpenDraft draft = drafts.open(caller());
    return FormFlow.of(form -> page(draft)).show(FormData.empty().with(CATEGORY, USUAL_CATEGORY));
  }

  @POST
  public Response send(FormData formData) {
    OpenDraft draft = drafts.openForWrite(caller());
    EditablePolicy policy = saver.text(draft, DraftSaver.baseRevision(draft, formData));
    FormFlow flow =
        FormFlow.of(form -> page(drafts.open(caller()))).check(data -> validate(policy, data));
    return flow.ifValid(
        formData,
        () -> {
          ReviewCopy.Added added = add(policy, formData);
          return saver
              .submit(draft, formData, flow)
              .save(
                  added.text(),
                  revision ->
                      OpenDraft.withSaved(draft.pathwayUrl("reviews." + added.id()), revision));
        });
  }

  private static List<FieldError> validate(EditablePolicy policy, FormData data) {
    List<FieldError> errors = new ArrayList<>();
    if (!data.is(LIKE, BLANK) && !policy.root().get("reviews").has(data.text(LIKE))) {
      errors.add(
          PolicyFieldView.error(LIKE, "Select a type of review to copy, or start from blank"));
    }
    List<String> taken =
        policy.lexicon().options("reviews").stream().map(PolicyFormOption::label).toList();
    Optional<String> problem =
        data.text(NAME).isEmpty()
            ? Optional.of("Enter a name for the new type of review")
            : NameValidator.problem(data.text(NAME), taken);
    problem.ifPresent(message -> errors.add(PolicyFieldView.error(NAME, message)));
    return errors;
  }

  private ReviewCopy.Added add(EditablePolicy policy, FormData data) {
    if (!data.is(LIKE, BLANK)) {
      return ReviewCopy.of(policy, data.text(LIKE), data.text(NAME));
    }
    boolean offered = categories(policy).containsKey(data.text(CATEGORY));
    return ReviewCopy.blank(
        policy,
        data.text(NAME),
        offered ? data.text(CATEGORY) : USUAL_CATEGORY,
        LondonTime.dayOf(now()));
  }

  static FormPage page(OpenDraft draft) {
    Optional<EditablePolicy> text = draft.read().text();
    Map<String, String> origins = new LinkedHashMap<>(Map.of(BLANK, "Start from blank"));
    for (PolicyFormOption review :
        text.map(policy -> policy.lexicon().options("reviews")).orElse(List.of())) {
      if (!isBusiness(draft, review.value())) {
        origins.put(review.value(), "A copy of: " + review.label());
      }
    }
    return new FormPage(
        "policy/parts/another.vm",
        draft.page("Add a type of review"),
        new CopyPage(
            draft.url() + "/another-review",
            draft.chaptersUrl(),
            draft.revisionToken(draft.newestRevision()),
            origins,
            text.map(CopyReviewTypeController::categories).orElse(Map.of())));
  }

  private static boolean isBusiness(OpenDraft draft, String type) {
    return draft
        .read()
        .lenientFramework()
        .flatMap(framework -> framework.pathway(type))
        .filter(ReviewType::isMatter)
        .isPresent();
  }

  private static Map<String, String> categories(EditablePolicy policy) {
    return PolicyFieldViews.labels(policy.lexicon().options("concepts"));
  }
}
