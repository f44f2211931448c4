package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionService;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.policy.DraftRevisionToken;
import org.candour.web.policy.parts.DraftLoader;
import org.candour.web.policy.parts.DraftReviewer;
import org.candour.web.policy.parts.OpenDraft;
import org.candour.web.policy.parts.QuestionView;

/** Sends the draft for approval, with its effective date and a summary of the changes. */
@Path("p/{partnership}/policy/draft/proposal")
@Controller
@RequestScoped
public class SubmitDraftController extends AbstractController {
  private static final int MAX_SUMMARY_LENGTH = 4000;

  @Inject VersionService versionService;
  @Inject DraftService draftService;
  @Inject DraftLoader drafts;
  @Inject DraftReviewer reviewer;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response form() {
    Caller caller = caller();
    DraftView draft = open(caller);
    LocalDate earliest = versionService.earliestStart(caller.user());
    FormData previous = ResubmissionDefaults.of(draft, earliest);
    OpenDraft open = drafts.open(caller());
    return show(
        200,
        open,
        Map.of(),
        previous.fields().isEmpty() && earliest.equals(LondonTime.dayOf(now()))
            ? ResubmissionDefaults.startingOn(earliest)
            : previous,
        open.read().frameworkErrors().isEmpty()
            ? List.of()
            : List.of(
                FieldError.input(
                    SubmitDraftPage.CHECKS, "Fix the errors in the draft before you send it")));
  }

  @POST
  @RateLimited(RateLimit.TRIAL)
  public Response send(FormData formData) {
    Caller caller = caller();
    DraftView draft = open(caller);
    DateInput from = DateInput.read("from", formData);
    List<FieldError> errors = validate(formData, from);
    OpenDraft open = drafts.open(caller());
    int seen = DraftRevisionToken.parse(formData.text("revision"), draft.draft());
    DraftReviewer.Answered answered =
        seen == draft.draft().revision()
            ? reviewer.answer(open, formData, true)
            : new DraftReviewer.Answered(draft.policy(), Map.of());
    if (!errors.isEmpty() || !answered.errors().isEmpty()) {
      return show(422, open, answered.errors(), formData, errors);
    }
    LocalDate day = from.when().orElseThrow().day();
    return OutcomePage.of(
        versionService.execute(
            caller.user(),
            new PolicyVersionCommand.SendDraft(
                draft.draft().id(),
                save(open, seen, answered.policy()),
                day,
                formData.text("summary")),
            CommandOptionFields.options(formData)),
        view ->
            PageResponses.redirectTo(
                PolicyUrls.proposal(caller, view.version()), FlashMessage.SENT_FOR_APPROVAL),
        (status, reasons) ->
            show(status, drafts.open(caller()), Map.of(), formData, errors(reasons)));
  }

  /**
   * Saves the answers and returns the revision to send. If another edit came in between, that is
   * the revision that was seen, so that sending is refused.
   */
  private int save(OpenDraft open, int seen, PolicyText answered) {
    if (answered.equals(open.draft().policy())) {
      return seen;
    }
    PolicyDraftCommand revise =
        new PolicyDraftCommand.ReviseDraft(
            open.draft().draft().id(), seen, answered.text(), answered.examples());
    return draftService.execute(open.caller().user(), revise, CommandOptions.now())
                instanceof Outcome.Done<DraftView> done
            && done.result().draft().revision() == seen + 1
        ? seen + 1
        : seen;
  }

  /**
   * Maps refusal reasons to errors. Problems in the text or its examples become one link to the
   * checks page, where they are fixed.
   */
  private static List<FieldError> errors(List<Reason> reasons) {
    List<FieldError> errors = new ArrayList<>();
    long written = reasons.stream().filter(SubmitDraftController::concernsText).count();
    if (written > 0) {
      errors.add(
          FieldError.input(
              SubmitDraftPage.CHECKS,
              (written == 1
                      ? "One error in the draft prevents"
                      : written + " errors in the draft prevent")
                  + " it from being sent. Fix this first"));
    }
    reasons.stream()
        .filter(reason -> !concernsText(reason))
        .map(SubmitDraftController::error)
        .forEach(errors::add);
    return errors;
  }

  private static boolean concernsText(Reason reason) {
    return reason
        .field()
        .filter(field -> field.equals("text") || field.equals("examples"))
        .isPresent();
  }

  private static FieldError error(Reason reason) {
    return FieldError.of(reason, reason.field().filter("from"::equals).orElse(""));
  }

  private List<FieldError> validate(FormData formData, DateInput from) {
    List<FieldError> errors = new ArrayList<>();
    if (from.errors().isPresent()) {
      errors.add(FieldError.input("from", "The date " + from.errors().get()));
    } else if (from.when().isEmpty()) {
      errors.add(FieldError.input("from", "Enter the date it takes effect"));
    }
    String summary = formData.text("summary");
    if (summary.isEmpty()) {
      errors.add(FieldError.input("summary", "Enter a summary of the changes"));
    } else if (summary.length() > MAX_SUMMARY_LENGTH) {
      errors.add(FieldError.input("summary", "Shorten the summary of the changes"));
    }
    return errors;
  }

  private DraftView open(Caller caller) {
    return Optional.of(caller)
        .filter(Caller::inBusinessUnit)
        .flatMap(otherCaller -> draftService.open(otherCaller.user()))
        .orElseThrow(NotFoundException::new);
  }

  /** Returns the draft's authors, including the sender. */
  private static Set<PersonId> writers(Caller caller, DraftView draft) {
    return Stream.concat(
            draft.revisions().stream().map(RevisionRow::by), Stream.of(caller.user().person()))
        .collect(Collectors.toSet());
  }

  private Response show(
      int status,
      OpenDraft open,
      Map<String, String> wrongAnswers,
      FormData formData,
      List<FieldError> others) {
    Caller caller = open.caller();
    DraftView draft = open.draft();
    DraftReviewer.View review = reviewer.view(open, formData, wrongAnswers);
    List<FieldError> errors =
        Stream.concat(QuestionView.errors(review.questions()).stream(), others.stream()).toList();
    return PageResponses.show(
        status,
        "policy/drafts/send.vm",
        PolicyUrls.belowDraft(caller, "Send for approval").failing(!errors.isEmpty()),
        SubmitDraftPage.of(
            caller,
            draft,
            versionService.approvers(caller.user(), writers(caller, draft)),
            versionService.changesNothing(caller.user(), draft),
            versionService.changes(caller.user(), draft),
            versionService.revertingVersions(caller.user(), draft),
            review,
            versionService.earliestStart(caller.user()),
            formData,
            errors));
  }
}
