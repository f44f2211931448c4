package org.candour.web.policy.drafts;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PolicyDraftCommand;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.VersionService;
import org.candour.config.review.DraftReviewService;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.policy.DraftRevisionToken;
import org.candour.web.policy.parts.DraftLoader;
import org.candour.web.policy.parts.DraftReviewForm;
import org.candour.web.policy.parts.OpenDraft;
import org.candour.web.policy.parts.QuestionView;

/** Sends the draft for approval, with its effective date and a summary of the changes. */
@Path("p/{partnership}/policy/draft/proposal")
public class SubmitDraftController extends AbstractPageController {
  private static final int MAX_SUMMARY_LENGTH = 4000;
  private static final Control<LocalDate> FROM =
      Control.date("from", "The date").required("Enter the date it takes effect");
  private static final Control<String> SUMMARY =
      Control.text("summary")
          .required("Enter a summary of the changes")
          .check(text -> text.length() <= MAX_SUMMARY_LENGTH, "Shorten the summary of the changes");

  @Inject VersionService versionService;
  @Inject DraftService draftService;
  @Inject DraftLoader drafts;
  @Inject DraftReviewForm reviewer;
  @Inject DraftReviewService reviews;

  @GET
  @RateLimited(RateLimit.POLICY)
  public Response form() {
    OpenDraft open = open();
    FormData defaults = defaults(open.draft());
    if (open.read().draftErrors().isEmpty()) {
      return flow(open).show(defaults);
    }
    FieldError error =
        FieldError.input(SubmitDraftPage.CHECKS, "Fix the errors in the draft before you send it");
    // Nothing was submitted, so the error does not make this a refusal.
    return Response.fromResponse(flow(open).reject(defaults, List.of(error)))
        .status(Response.Status.OK)
        .build();
  }

  private FormData defaults(DraftView draft) {
    LocalDate earliest = versionService.earliestStart(user());
    FormData previous = ResubmissionDefaults.of(draft, earliest);
    boolean canStartToday = earliest.equals(LondonTime.dayOf(now()));
    return previous.fields().isEmpty() && canStartToday
        ? previous.with(FROM.name(), earliest)
        : previous;
  }

  @POST
  @RateLimited(RateLimit.TRIAL)
  public Response send(FormData data) {
    OpenDraft open = open();
    DraftRow draft = open.draft().draft();
    int seen = DraftRevisionToken.parse(data.text("revision"), draft);

    DraftReviewForm.Answered answered =
        seen == draft.revision()
            ? reviewer.answer(open, data, true)
            : new DraftReviewForm.Answered(open.draft().policy(), Map.of());
    if (!answered.errors().isEmpty()) {
      return rejectAnswers(open, data, answered.errors());
    }
    return flow(open).ifValid(data, () -> saveAndSend(open, seen, answered.policy(), data));
  }

  /** An answer that changes the policy can raise further questions, which come before sending. */
  private Response saveAndSend(OpenDraft open, int seen, PolicyText answered, FormData data) {
    int revision =
        seen == open.newestRevision()
            ? save(open, reviews.withExamplesRepaired(user(), answered))
            : seen;
    if (revision != seen && !answered.text().equals(open.draft().policy().text())) {
      OpenDraft saved = open();
      if (!reviewer.answer(saved, FormData.empty(), true).errors().isEmpty()) {
        return flow(saved).show(data.with("unsent", "yes"));
      }
    }
    PolicyVersionCommand command =
        new PolicyVersionCommand.SubmitDraft(
            open.draft().draft().id(), revision, FROM.get(data), SUMMARY.get(data));
    return flow(open)
        .submit(
            data,
            options -> versionService.execute(user(), command, options),
            view ->
                PageResponses.redirectTo(
                    PolicyUrls.proposal(open.caller(), view.version()),
                    FlashMessage.SENT_FOR_APPROVAL));
  }

  private FormFlow flow(OpenDraft open) {
    return FormFlow.of(form -> page(open, reviewer.view(open, form.data(), Map.of())))
        .controls(FROM, SUMMARY)
        .refusals(SubmitDraftController::errors)
        .reloading(() -> flow(drafts.open(caller())));
  }

  private Response rejectAnswers(OpenDraft open, FormData data, Map<String, String> answerErrors) {
    DraftReviewForm.View review = reviewer.view(open, data, answerErrors);
    List<FieldError> errors = new ArrayList<>(QuestionView.errors(review.questions()));
    FROM.error(data).ifPresent(errors::add);
    SUMMARY.error(data).ifPresent(errors::add);
    return FormFlow.of(form -> page(open, review)).reject(data, errors);
  }

  /**
   * Saves the answers and returns the revision to send. If another edit came in between, that is
   * the revision that was seen, so that sending is refused.
   */
  private int save(OpenDraft open, PolicyText answered) {
    int seen = open.newestRevision();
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
   * Maps refusal reasons to errors. Problems in the text become one link to the checks page, where
   * they are fixed.
   */
  private static List<FieldError> errors(List<Reason> reasons) {
    List<FieldError> errors = new ArrayList<>();
    long textErrors = reasons.stream().filter(SubmitDraftController::concernsText).count();
    if (textErrors > 0) {
      errors.add(
          FieldError.input(
              SubmitDraftPage.CHECKS,
              Plural.choose(
                      textErrors,
                      "One error in the draft prevents",
                      textErrors + " errors in the draft prevent")
                  + " it from being sent. Fix this first"));
    }
    reasons.stream()
        .filter(reason -> !concernsText(reason))
        .map(SubmitDraftController::error)
        .forEach(errors::add);
    return errors;
  }

  private static boolean concernsText(Reason reason) {
    return reason.field().filter("text"::equals).isPresent();
  }

  private static FieldError error(Reason reason) {
    return FieldError.of(reason, reason.field().filter("from"::equals).orElse(""));
  }

  private OpenDraft open() {
    return drafts.openForWrite(caller());
  }

  /** Returns the draft's authors, including the sender. */
  private static Set<PersonId> writers(Caller caller, DraftView draft) {
    return Stream.concat(
            draft.revisions().stream().map(RevisionRow::by), Stream.of(caller.user().person()))
        .collect(Collectors.toSet());
  }

  private FormPage page(OpenDraft open, DraftReviewForm.View review) {
    Caller caller = open.caller();
    DraftView draft = open.draft();
    return new FormPage(
        "policy/drafts/send.vm",
        PolicyUrls.belowDraft(caller, "Send for approval"),
        SubmitDraftPage.of(
            caller,
            draft,
            versionService.approvers(caller.user(), writers(caller, draft)),
            versionService.changesNothing(caller.user(), draft),
            versionService.changes(caller.user(), draft),
            versionService.revertingVersions(caller.user(), draft),
            review,
            versionService.earliestStart(caller.user())));
  }
}
