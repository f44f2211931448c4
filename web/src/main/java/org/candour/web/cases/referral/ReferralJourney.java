package org.candour.web.cases.referral;

import static org.candour.web.cases.referral.ReferralNavigation.CHANGE;
import static org.candour.web.cases.referral.ReferralNavigation.CHECK;
import static org.candour.web.cases.referral.ReferralNavigation.DELETE;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.ReferralDraft;
import org.candour.application.cases.referral.ReferralReceipt;
import org.candour.application.common.command.Outcome;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.http.RateLimit;
import org.candour.web.cases.links.CaseLinkControls;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.FailureReasons;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;

/**
 * The requests for one draft of a referral. Every button saves and then redirects, even after an
 * error, so Back and reload lose nothing. Only a page that could not be saved is shown again
 * directly.
 *
 * @param blank the form without answers
 * @param id tells this draft from its owner's others; nothing is stored until the first save
 */
record ReferralJourney(ReferralChannel channel, ReferralForm blank, String id, Instant now) {

  static final String ID = "[a-z0-9]{26}";

  static final String RECEIPT = "receipt";
  private static final String DELETED = "deleted";
  private static final String REMOVE_FILE = "remove-file-";

  /** What {@code drafts.js} sends in place of a button, to save a visitor's page as it is typed. */
  private static final String AS_TYPED = "save";

  ReferralJourney {
    if (!id.matches(ID)) {
      throw new NotFoundException();
    }
  }

  /** Goes to the first page that needs an answer. */
  Response begin() {
    Optional<ReferralDraft> draft = find();
    ReferralOutline outline = outline(answers(draft));
    return redirect(
        outline.mainPath().stream()
            .filter(step -> draft.isEmpty() || !outline.errors(step, now).isEmpty())
            .findFirst()
            .map(ReferralStep::slug)
            .orElse(CHECK));
  }

  Response show(String page, boolean withErrors, String stage) {
    Optional<ReferralDraft> draft = find();
    Optional<ReferralReceipt> receipt = draft.flatMap(ReferralDraft::receipt);
    if (receipt.isPresent()) {
      return page.equals(RECEIPT)
          ? channel.receipt(receipt.get(), url())
          : alreadySent(200, FormData.empty());
    }
    if (page.equals(DELETED)
        ? channel.find(blank.type(), id).isEmpty()
        : (draft.isEmpty() && !page.equals(ReferralStep.YOU.slug()))) {
      return page.equals(DELETED)
          ? notice(
              200,
              "Deleted",
              "Nobody can now open this draft or receipt. A referral that you have already sent is not withdrawn.",
              FormData.empty())
          : gone();
    }
    if (page.equals(DELETE)) {
      return PageResponses.show(
          "cases/referral/delete.vm", layout("Delete your answers?"), frame(draft));
    }
    ReferralOutline outline = outline(answers(draft));
    List<FieldError> errors =
        new ArrayList<>(withErrors ? ReferralRefusals.in(outline.data()) : List.of());
    if (page.equals(CHECK)) {
      return check(draft, outline, errors);
    }
    ReferralStep step = ReferralStep.parse(page).orElseThrow(NotFoundException::new);
    if (!outline.has(step)) {
      return redirect(CHECK);
    }
    errors.addAll(channel.obstacles());
    if (withErrors) {
      errors.addAll(outline.errors(step, now));
    }
    return shown(section(draft, outline, step, stage), outline, errors);
  }

  private Response check(
      Optional<ReferralDraft> draft, ReferralOutline outline, List<FieldError> refusals) {
    List<FieldError> errors = new ArrayList<>(outline.errors(now));
    ReferralWarnings warnings = ReferralWarnings.NONE;
    if (errors.isEmpty()) {
      Outcome<ReferralWarnings> tried = channel.check(outline.form());
      if (tried instanceof Outcome.Done<ReferralWarnings> done) {
        warnings = done.result();
      }
      errors.addAll(refusals.isEmpty() ? errorsOf(tried) : refusals);
    }
    FormPage page = answersPage(draft, outline, errors, warnings);
    return shown(FormFlow.of(form -> page), outline, errors);
  }

  /** Acts on a draft that could be sent. Otherwise the check page says why it cannot. */
  Response whenComplete(Function<ReferralForm, Response> action) {
    Optional<ReferralDraft> draft = find().filter(found -> found.receipt().isEmpty());
    ReferralOutline outline = outline(answers(draft));
    return draft.isPresent() && outline.errors(now).isEmpty()
        ? action.apply(outline.form())
        : redirect(CHECK);
  }

  /** A page that lists errors is still the page that was asked for. */
  private static Response shown(FormFlow flow, ReferralOutline outline, List<FieldError> errors) {
    return Response.fromResponse(flow.reject(outline.data(), errors))
        .status(Response.Status.OK)
        .build();
  }

  Response post(String page, FormData posted) {
    if (page.equals(DELETE)) {
      channel.discard(blank.type(), id);
      return redirect(DELETED);
    }
    Optional<ReferralDraft> draft = find();
    if (draft.flatMap(ReferralDraft::receipt).isPresent()) {
      return page.equals(CHECK) ? redirect(RECEIPT) : alreadySent(409, posted);
    }
    if (page.equals(CHECK)) {
      return draft.isEmpty() ? gone() : confirm(draft, posted);
    }
    ReferralStep step = ReferralStep.parse(page).orElseThrow(NotFoundException::new);
    if (!outline(answers(draft)).has(step)) {
      return notice(
          409,
          "This page is no longer part of your referral",
          "The person or question has been removed.",
          posted,
          "Check your answers",
          url() + "/" + CHECK);
    }
    boolean nothingToKeep = draft.isEmpty() && ReferralAnswersPage.asTyped(posted).isEmpty();
    return nothingToKeep && posted.is(ReferralEdits.GO, "back")
        ? PageResponses.redirectTo(channel.startUrl())
        : savePage(draft, step, posted);
  }

  private Response savePage(Optional<ReferralDraft> draft, ReferralStep step, FormData posted) {
    String button = posted.text(ReferralEdits.GO);
    boolean expired = draft.isEmpty() && !step.equals(ReferralStep.YOU);
    if (expired && button.equals(AS_TYPED)) {
      // Only a button's answer can say that the earlier pages have gone.
      return Response.status(Response.Status.CONFLICT).build();
    }
    UnaryOperator<FormData> change =
        stored -> {
          ReferralEdits edits = new ReferralEdits(outline(stored));
          return button.equals("remove") && edits.canRemove(step)
              ? edits.remove(step)
              : edits.save(step, posted);
        };
    List<FieldError> unsaved = channel.obstacles();
    if (unsaved.isEmpty()) {
      unsaved = draft.isEmpty() ? start(change) : save(change);
    }
    if (!unsaved.isEmpty()) {
      ReferralOutline typed =
          outline(new ReferralEdits(outline(answers(draft))).save(step, posted));
      return section(draft, typed, step, posted.text("stage")).reject(typed.data(), unsaved);
    }
    if (expired) {
      return refuse(
          step.slug(),
          List.of(
              FieldError.input(
                  "",
                  "We have saved this page, but your earlier answers and files had expired or been deleted. Go back and enter them again")));
    }
    if (button.equals(AS_TYPED)) {
      return Response.noContent().build();
    }
    var navigation =
        new ReferralNavigation(
            outline(change.apply(answers(draft))), posted.is("stage", CHANGE), now);
    return FormFlow.endingDraft(follow(navigation, button, step));
  }

  private Response follow(ReferralNavigation navigation, String button, ReferralStep step) {
    String start = channel.startUrl() + "?from=" + blank.type().id() + "/" + id;
    String next = navigation.follow(button, step).map(page -> url() + "/" + page).orElse(start);
    return button.equals(step.slug())
        ? PageResponses.redirectTo(next, FlashMessage.ANSWERS_SAVED)
        : PageResponses.redirectTo(next);
  }

  /** Holds any file that was selected, whichever button was pressed. */
  Response upload(String button, Optional<IncomingFile> file) {
    Optional<ReferralDraft> draft = find();
    if (draft.isEmpty() || draft.get().receipt().isPresent()) {
      return redirect(ReferralStep.FILES.slug());
    }
    removeFile(button);
    List<FieldError> errors = file.isEmpty() ? List.of() : channel.take(RateLimit.REFERRAL_DRAFT);
    if (errors.isEmpty() && file.isPresent()) {
      errors =
          errorsOf(
              channel
                  .drafts()
                  .upload(channel.owner(), id, ReferralFileStore.Uploads.of(List.of(file.get()))));
    }
    if (file.isEmpty() && button.equals(ReferralStep.FILES.slug())) {
      return refuseFile("Select a file to upload");
    }
    return errors.isEmpty()
        ? follow(
            new ReferralNavigation(outline(answers(draft)), false, now), button, ReferralStep.FILES)
        : refuse(ReferralStep.FILES.slug(), errors);
  }

  Response refuseFile(String message) {
    return find().isEmpty()
        ? gone()
        : refuse(ReferralStep.FILES.slug(), List.of(FieldError.input("file", message)));
  }

  private void removeFile(String button) {
    if (button.startsWith(REMOVE_FILE)) {
      channel.drafts().removeFile(channel.owner(), id, button.substring(REMOVE_FILE.length()));
    }
  }

  /** Handles the buttons of the check page. */
  private Response confirm(Optional<ReferralDraft> draft, FormData posted) {
    UnaryOperator<FormData> change =
        stored ->
            ReferralEdits.replace(
                stored,
                name ->
                    posted.fields().containsKey(name) || name.startsWith(CaseLinkControls.LINK_TO),
                posted);
    ReferralOutline outline = outline(change.apply(answers(draft)));
    // Sending needs no room in the draft, so it goes ahead even if this is refused.
    save(change);
    removeFile(posted.text(ReferralEdits.GO));
    // A colleague may have answered a question in the case since this page was shown.
    boolean dropsUnseen =
        posted.fields().containsKey("shown")
            && !posted.is("shown", Integer.toString(ReferralAnswersPage.withdrawn(outline).size()));
    boolean policyChanged = !posted.is(ReferralEdits.POLICY, version());
    if (!posted.is("stage", "send")
        || dropsUnseen
        || policyChanged
        || !outline.errors(now).isEmpty()) {
      return redirect(CHECK);
    }
    List<FieldError> errors = channel.take(RateLimit.PUBLIC_REFERRAL);
    if (!errors.isEmpty()) {
      return refuse(CHECK, errors);
    }
    Outcome<Response> sent = channel.send(draft.orElseThrow().id(), outline.form());
    if (sent instanceof Outcome.Done<Response> done) {
      return done.wordsWithheld()
          ? PageResponses.sayingWordsAreWithheld(done.result())
          : done.result();
    }
    return refuse(CHECK, errorsOf(sent));
  }

  private Optional<ReferralDraft> find() {
    Optional<ReferralDraft> draft =
        channel.find(blank.type(), id).or(() -> channel.suggestion(blank.type(), id));
    if (draft.isPresent() && !draft.get().type().equals(blank.type().id())) {
      throw new NotFoundException();
    }
    return draft;
  }

  private List<FieldError> start(UnaryOperator<FormData> change) {
    List<FieldError> limited = channel.take(RateLimit.REFERRAL_DRAFT);
    return limited.isEmpty() ? save(change) : limited;
  }

  private List<FieldError> save(UnaryOperator<FormData> change) {
    return errorsOf(
        channel.save(
            blank.type(),
            id,
            stored -> change.apply(ReferralRefusals.without(formData(stored))).fields()));
  }

  private Response refuse(String page, List<FieldError> errors) {
    if (save(stored -> ReferralRefusals.with(stored, errors)).isEmpty()) {
      return redirect(page + "?errors=true");
    }
    return notice(
        422,
        "There is a problem",
        errors.stream().map(error -> error.reason().message()).collect(Collectors.joining(" ")),
        FormData.empty(),
        "Check your answers",
        url() + "/" + CHECK);
  }

  private List<FieldError> errorsOf(Outcome<?> outcome) {
    List<Reason> reasons = FailureReasons.of(outcome);
    return reasons.isEmpty() ? List.of() : outline(FormData.empty()).errorsOf(reasons);
  }

  static FormData answers(Optional<ReferralDraft> draft) {
    return formData(draft.map(ReferralDraft::fields).orElse(Map.of()));
  }

  static FormData formData(Map<String, List<String>> fields) {
    FormData data = FormData.empty();
    data.fields().putAll(fields);
    return data;
  }

  private ReferralOutline outline(FormData answers) {
    return new ReferralOutline(blank.with(answers));
  }

  private FormFlow section(
      Optional<ReferralDraft> draft, ReferralOutline outline, ReferralStep step, String stage) {
    return FormFlow.of(
        "cases/referral/section.vm",
        layout(step.section().heading()),
        form ->
            ReferralSectionPage.of(
                frame(draft), outline, step, stage.equals(CHANGE), form.errors()));
  }

  private FormPage answersPage(
      Optional<ReferralDraft> draft,
      ReferralOutline outline,
      List<FieldError> errors,
      ReferralWarnings warnings) {
    return new FormPage(
        "cases/referral/answers.vm",
        layout("Check your answers"),
        ReferralAnswersPage.of(frame(draft), outline, errors, warnings));
  }

  private ReferralFrame frame(Optional<ReferralDraft> draft) {
    return new ReferralFrame(
        blank.user().isPresent(),
        blank.into().isPresent(),
        url(),
        blank.type().name(),
        version(),
        kept(),
        draft.map(ReferralFrame::filesOf).orElse(List.of()),
        channel.drafts().largestFile(channel.owner()),
        channel.offersChoice(),
        channel.guidance());
  }

  private String kept() {
    Duration period = channel.owner().retention();
    return period.toDays() > 1
        ? Plural.count(period.toDays(), "day")
        : Plural.count(period.toHours(), "hour");
  }

  private Response gone() {
    return notice(
        404,
        "We cannot find these answers",
        "Answers are deleted when you send or delete them, or "
            + kept()
            + " after you last used them."
            + (blank.user().isPresent()
                ? ""
                : " They can be opened only in the same browser, with cookies allowed, until you close it."),
        FormData.empty());
  }

  private Response alreadySent(int status, FormData typed) {
    return notice(
        status,
        "This referral has been sent",
        "Its answers can no longer be seen or changed here.",
        typed,
        "See its reference",
        url() + "/" + RECEIPT);
  }

  private Response notice(int status, String title, String message, FormData typed) {
    return notice(status, title, message, typed, "Start a new referral", channel.startUrl());
  }

  private Response notice(
      int status, String title, String message, FormData typed, String link, String href) {
    return PageResponses.show(
        status,
        "cases/referral/notice.vm",
        layout(title),
        new ReferralNoticePage(
            blank.user().isPresent(), message, ReferralAnswersPage.asTyped(typed), link, href));
  }

  private Page layout(String title) {
    return channel.layout(blank.type(), title);
  }

  private String version() {
    return Integer.toString(blank.framework().version());
  }

  private String url() {
    return channel.draftUrl(blank.type(), id);
  }

  private Response redirect(String page) {
    return PageResponses.redirectTo(url() + "/" + page);
  }
}
