package org.candour.web.common.savedforms;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.notes.FormDraftRow;
import org.candour.application.people.auth.FormDraftService;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.partnerships.PartnershipService;
import org.candour.domain.tenancy.PersonId;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.CsrfField;
import org.candour.web.common.rendering.TemplateRenderer;

/** Saves, restores and deletes the drafts of long forms for the user of a request. */
@ApplicationScoped
public class FormDrafts {

  /** The name of the button that saves a draft without JavaScript. */
  public static final String SAVE_BUTTON = "draft-save";

  private static final Pattern NOT_OF_THE_PAGE =
      Pattern.compile("(" + FormInputRestorer.PARAMETER + "|done)=.*|");

  @Inject FormDraftService drafts;
  @Inject PartnershipService partnerships;
  @Inject TemplateRenderer templates;

  /**
   * Prepares the long forms of a rendered page.
   *
   * @param done whether the page confirms a change, and so shows stored values again
   */
  public String addTo(
      String page, boolean done, Optional<Instant> lastSaved, HttpServletRequest request) {
    String url = pageUrl(request);
    if (request.getUserPrincipal() == null || !DraftToken.isPage(url)) {
      return page;
    }
    PersonId account = new PersonId(request.getUserPrincipal().getName());
    return new DraftStamper(
            url,
            requestedId(request),
            FormBodyFilter.postedForm(request).filter(form -> !done),
            draft ->
                lastSaved.map(draft.savedAt()::isAfter).orElseGet(() -> isNewest(account, draft)),
            new CsrfField(
                RawPostedForm.TOKEN, CsrfCookie.ofThisService().currentToken(request).orElse("")),
            templates)
        .apply(
            page,
            ids ->
                drafts.of(
                    partnerships.signedIn(DraftToken.partnershipOf(url).orElseThrow(), account),
                    ids));
  }

  private static String pageUrl(HttpServletRequest request) {
    String path = request.getRequestURI();
    String query =
        queryParts(request)
            .filter(NOT_OF_THE_PAGE.asMatchPredicate().negate())
            .collect(Collectors.joining("&"));
    return !query.isEmpty() && DraftToken.isPage(path + "?" + query) ? path + "?" + query : path;
  }

  /**
   * Reads the query itself, because asking the request for a parameter would consume a posted body.
   */
  private static String requestedId(HttpServletRequest request) {
    String prefix = FormInputRestorer.PARAMETER + "=";
    return queryParts(request)
        .filter(part -> part.startsWith(prefix))
        .map(part -> part.substring(prefix.length()))
        .findFirst()
        .orElse("");
  }

  static Stream<String> queryParts(HttpServletRequest request) {
    return Stream.ofNullable(request.getQueryString())
        .flatMap(query -> Stream.of(query.split("&", -1)));
  }

  /**
   * Saves a posted form as its window's draft.
   *
   * @return the URL that shows the form with it; empty if the form saves no drafts, or the user may
   *     no longer use it
   */
  public Optional<String> save(PersonId account, RawPostedForm form) {
    return DraftToken.in(form.fields())
        .filter(token -> save(account, form, token))
        .map(DraftToken::resumeUrl);
  }

  private boolean save(PersonId account, RawPostedForm form, DraftToken token) {
    TenantUser user = partnerships.signedIn(token.partnership(), account);
    DraftAnswers answers = DraftAnswers.changedIn(form.fields(), token.baseline());
    if (answers.isEmpty()) {
      drafts.clear(user, token.window());
      return true;
    }
    return drafts.save(
        user,
        token.window(),
        token.topic(),
        new FormDraftRow.Content(token.page(), form.title(), answers.toStore()));
  }

  /** Returns the user's drafts on the pages below a URL. */
  public UnsentDrafts below(TenantUser user, String url) {
    return UnsentDrafts.below(url, drafts.of(user, id -> true));
  }

  /** Deletes the draft of a form that has been accepted. */
  void complete(PersonId account, DraftToken token) {
    TenantUser user = partnerships.signedIn(token.partnership(), account);
    drafts.complete(user, token.window());
    drafts.markSaved(user, DraftToken.formOf(token.window().id()));
  }

  private boolean isNewest(PersonId account, SavedForm draft) {
    return drafts.isNewest(
        partnerships.signedIn(draft.partnership(), account),
        DraftToken.formOf(draft.id()),
        draft.id());
  }
}
