package org.candour.web.common.savedforms;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.candour.application.people.auth.FormDraftService.Window;
import org.candour.application.people.auth.SavedForm;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.web.common.CsrfField;
import org.candour.web.common.Page;
import org.candour.web.common.form.FormBaseline;
import org.candour.web.common.rendering.TemplateRenderer;

/**
 * Gives each long form of a rendered page its {@link DraftToken} and Save button, and restores the
 * user's draft of it.
 *
 * @param url the page's URL, without the parameters that select a draft or a banner
 * @param requested the id of the saved form that the URL asks for, or an empty string
 * @param posted the form that this page responds to, if it did not succeed
 * @param isNewest whether a draft was typed after its form's values were last saved
 */
record DraftStamper(
    String url,
    String requested,
    Optional<RawPostedForm> posted,
    Predicate<SavedForm> isNewest,
    CsrfField csrf,
    TemplateRenderer templates) {

  /** In place of a draft's id, asks for the form without any. */
  private static final String NO_DRAFT = "none";

  private static final String BUTTON_GROUP = "<div class=\"govuk-button-group";

  /**
   * Returns the page with its drafts.
   *
   * @param drafts loads those of the user's drafts whose ids are wanted, newest first
   */
  String apply(String page, Function<Predicate<String>, List<SavedForm>> drafts) {
    List<DraftForm> forms = DraftForm.in(page, url);
    if (forms.isEmpty() && !asksForDraft()) {
      return page;
    }
    List<SavedForm> saved =
        drafts.apply(id -> id.equals(requested) || forms.stream().anyMatch(form -> form.owns(id)));
    List<DraftNotice> notices = new ArrayList<>();
    String result = "";
    int copied = 0;
    for (DraftForm form : forms) {
      String before = result.concat(page.substring(copied, form.form().start()));
      String html = page.substring(form.form().start(), form.form().end());
      List<SavedForm> own = saved.stream().filter(draft -> form.owns(draft.id())).toList();
      Optional<DraftToken> continued = continuedBy(form, forms);
      result =
          continued.isPresent()
              ? before + withControls(form, html, continued.get())
              : append(before, form, html, own, notices);
      copied = form.form().end();
    }
    saved.stream()
        .filter(draft -> forms.stream().noneMatch(form -> form.owns(draft.id())))
        .forEach(draft -> notices.add(DraftNotice.withoutForm(draft)));
    result += page.substring(copied);
    return notices.isEmpty()
        ? result
        : FormInputRestorer.withNotice(
            result,
            templates.render(
                "common/drafts.vm",
                Map.of("notices", notices, "csrf", csrf, "page", Page.plain(""))));
  }

  /**
   * Returns the posted token if this form shows the same answers again, even with other hidden
   * fields.
   */
  private Optional<DraftToken> continuedBy(DraftForm form, List<DraftForm> all) {
    Map<String, List<String>> sent = posted.map(RawPostedForm::fields).orElse(Map.of());
    return DraftToken.in(sent)
        .filter(
            token ->
                all.stream()
                    .filter(each -> each.owns(token.window().id()))
                    .findFirst()
                    .or(
                        () ->
                            all.stream()
                                .filter(each -> postsHere(each) && each.asksForTextIn(sent))
                                .findFirst())
                    .equals(Optional.of(form)));
  }

  private boolean postsHere(DraftForm form) {
    return form.form().postsTo(url.replaceFirst("\\?.*", ""));
  }

  private boolean asksForDraft() {
    return Purpose.of(requested) == Purpose.DRAFT;
  }

  /**
   * Appends one form to the start of its page, and adds the notice of any draft that it restores.
   */
  private String append(
      String before, DraftForm form, String html, List<SavedForm> own, List<DraftNotice> notices) {
    Window fresh = new Window(DraftForm.newId(form.idPrefix()), "", "");
    if (posted.isPresent() && postsHere(form)) {
      // It may be showing what was just typed, which must not be taken for the record.
      return before + withControls(form, html, new DraftToken(fresh, url, FormBaseline.UNKNOWN));
    }
    Optional<SavedForm> chosen = choose(own);
    if (chosen.isEmpty()) {
      return before + withControls(form, html, new DraftToken(fresh, url, form.baseline()));
    }
    SavedForm draft = chosen.get();
    boolean draftWins = draft.id().equals(requested) || isNewest.test(draft);
    DraftForm.Restored restored = form.restore(html, DraftAnswers.of(draft), draftWins);
    if (!restored.older().isEmpty()
        || !restored.changed().isEmpty()
        || !restored.left().isEmpty()) {
      notices.add(DraftNotice.restored(draft, restored, own, DraftToken.resumeUrl(url, NO_DRAFT)));
    }
    // A window replaces the draft that it continues, which would lose any answers left out.
    Window window =
        restored.older().isEmpty() ? new Window(fresh.id(), draft.id(), draft.revision()) : fresh;
    DraftToken token = new DraftToken(window, url, form.baseline());
    return DraftForm.unfold(
        before + withControls(form, restored.html(), token), before.length(), restored.changed());
  }

  /**
   * The requested draft may have been replaced by a later one. A URL that asks for anything else
   * gets no draft.
   */
  private Optional<SavedForm> choose(List<SavedForm> own) {
    if (!requested.isEmpty() && !asksForDraft()) {
      return Optional.empty();
    }
    return own.stream()
        .filter(draft -> draft.id().equals(requested))
        .findFirst()
        .or(() -> own.stream().findFirst());
  }

  private String withControls(DraftForm form, String html, DraftToken token) {
    StringBuilder result = new StringBuilder(html);
    int end = html.lastIndexOf("</form>");
    result.insert(
        end, templates.render("form/draft-status.vm", Map.of("token", token.serialise())));
    if (!form.hasSaveButton()) {
      result.insert(buttonPosition(html, end), templates.render("form/draft-button.vm", Map.of()));
    }
    return result.toString();
  }

  /** The button follows the form's own, because Enter presses the first. */
  private static int buttonPosition(String html, int end) {
    int lastButton = html.lastIndexOf("</button>");
    int group = html.lastIndexOf(BUTTON_GROUP);
    boolean grouped =
        group >= 0 && group < lastButton && html.indexOf("</div>", group) > lastButton;
    return grouped && html.lastIndexOf("</details>") < lastButton
        ? lastButton + "</button>".length()
        : end;
  }
}
