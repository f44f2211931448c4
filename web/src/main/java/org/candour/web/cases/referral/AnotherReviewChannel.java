package org.candour.web.cases.referral;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.referral.DraftOwner;
import org.candour.application.cases.referral.ReferralDraft;
import org.candour.application.cases.referral.ReferralDraftService;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.notes.FormDraftRow;
import org.candour.application.people.auth.FormDraftService;
import org.candour.application.people.auth.FormDraftService.Topic;
import org.candour.application.people.auth.FormDraftService.Window;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.referrals.CaseReferral;
import org.candour.proof.ByteString;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormPrefill;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * A referral that opens another review in a case. Its answers are a private draft about that case,
 * so the case's access rules, erasure and subject access reach them. A user has one for each type.
 */
record AnotherReviewChannel(
    CaseView view,
    ReferralDraftService drafts,
    FormDraftService caseDrafts,
    CaseService caseService)
    implements ReferralChannel {
  private TenantUser user() {
    return view.caller().user();
  }

  @Override
  public DraftOwner owner() {
    return new DraftOwner.Member(user());
  }

  @Override
  public String startUrl() {
    return CaseHeader.url(view) + Urls.of("reviews", "open");
  }

  @Override
  public boolean offersChoice() {
    return true;
  }

  @Override
  public String draftUrl(ReviewType type, String id) {
    return startUrl() + Urls.of(type.id());
  }

  @Override
  public Page layout(ReviewType type, String title) {
    return CaseHeader.subpage(view, title);
  }

  /** Returns the drafts at this URL, newest first. Several may be stored for the same URL. */
  private List<SavedForm> saved(ReviewType type, String id) {
    return caseDrafts.of(user(), any -> true).stream()
        .filter(form -> form.address().equals(draftUrl(type, id)))
        .toList();
  }

  private static Map<String, List<String>> answers(SavedForm form) {
    return ReferralEdits.answersIn(ReferralJourney.formData(form.fields())).fields();
  }

  @Override
  public Optional<ReferralDraft> find(ReviewType type, String id) {
    return saved(type, id).stream()
        .findFirst()
        .map(
            form ->
                new ReferralDraft(
                    form.id(),
                    type.id(),
                    form.until(),
                    answers(form),
                    List.of(),
                    List.of(),
                    Optional.empty()));
  }

  /**
   * A referral of this type that was added since the last such review gives its sender, date and
   * details. Otherwise the case's own referrer is suggested. There is none while such a review is
   * open, so that sending the form twice opens only one.
   */
  @Override
  public Optional<ReferralDraft> suggestion(ReviewType type, String id) {
    List<CaseReferral> referrals = view.referrals().all();
    List<Optional<ReviewEnding>> endings =
        view.assessment().standingReviews().stream()
            .filter(review -> review.type().id().equals(type.id()))
            .map(ReviewStatus::ended)
            .toList();
    if (referrals.isEmpty() || endings.contains(Optional.empty())) {
      return Optional.empty();
    }
    Optional<CaseReferral> sent =
        referrals.stream()
            .filter(referral -> !referral.openedReview() && referral.type().equals(type.id()))
            .filter(
                referral ->
                    endings.stream()
                        .flatMap(Optional::stream)
                        .noneMatch(
                            ending ->
                                ending
                                    .when()
                                    .start()
                                    .isAfter(referral.entry().entry().metadata().recorded())))
            .findFirst();
    ReferralForm blank = ReferralForm.blank(type.id(), view.caller(), Optional.of(view));
    FormData data =
        FormPrefill.with(
            FormAnswers.FACT, blank.fields(), sent.map(CaseReferral::facts).orElse(Map.of()));
    if (sent.isPresent() && view.caller().canActForOthers()) {
      data = data.with("basis", "report").with("happened", sent.get().received().day());
    }
    data = blank.with(data).referrer().suggestedFrom(sent.orElse(referrals.get(0)));
    return Optional.of(
        new ReferralDraft(
            id,
            type.id(),
            view.assessment().about(),
            data.fields(),
            List.of(),
            List.of(),
            Optional.empty()));
  }

  @Override
  public Outcome<?> save(
      ReviewType type, String id, UnaryOperator<Map<String, List<String>>> change) {
    Optional<SavedForm> before = saved(type, id).stream().findFirst();
    Map<String, List<String>> fields =
        change.apply(
            before
                .map(AnotherReviewChannel::answers)
                .or(() -> suggestion(type, id).map(ReferralDraft::fields))
                .orElse(Map.of()));
    if (fields.toString().length() > FormBodyFilter.NARRATIVES) {
      return refusal("Your answers are too long to save. Shorten them.");
    }
    var window = new Window(before.map(SavedForm::id).orElseGet(() -> newId(id)), "", "");
    var content = new FormDraftRow.Content(draftUrl(type, id), "Open: " + type.name(), fields);
    return caseDrafts.save(user(), window, new Topic.OfCase(view.reference()), content)
        ? new Outcome.Done<>(content)
        : refusal("Your answers cannot be saved, because this case can no longer be changed.");
  }

  /** Keeps the random end of the id, to give the usual length. */
  private static String newId(String id) {
    String prefix = Purpose.DRAFT.idPrefix();
    return prefix + id.substring(prefix.length());
  }

  private static Outcome<?> refusal(String message) {
    return new Outcome.Refused<>(List.of(Reason.input("", message)));
  }

  @Override
  public void discard(ReviewType type, String id) {
    saved(type, id).forEach(form -> caseDrafts.discard(user(), form.id()));
  }

  @Override
  public Outcome<ReferralWarnings> check(ReferralForm form) {
    return new Outcome.Done<>(
        new ReferralWarnings(
            List.of(),
            caseService.nationalDeadline(
                user(),
                view.reference(),
                form.openReviewCommand(),
                CommandOptionFields.options(form.formData()))));
  }

  @Override
  public Outcome<Response> send(String id, ReferralForm form) {
    // Two clicks see the same reviews and so share a key, even if neither found a saved draft.
    String key =
        String.join(
            "-", view.id(), form.type().id(), Integer.toString(view.assessment().reviews().size()));
    CommandOptions options =
        CommandOptionFields.options(form.formData())
            .withKey(Optional.of(ByteString.utf8(key).sha256().hex()));
    Outcome<CaseView> opened =
        caseService.execute(user(), view.reference(), form.openReviewCommand(), options);
    if (opened instanceof Outcome.Done<CaseView>) {
      discard(form.type(), id);
    }
    return opened.map(updated -> ReferralForm.confirmation(updated, FlashMessage.OPENED));
  }

  @Override
  public Response receipt(ReferralReceipt receipt, String draftUrl) {
    return ReferralForm.confirmation(view, FlashMessage.OPENED);
  }
}
