package org.candour.web.common.savedforms;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.crypto.Secret;
import org.candour.application.people.auth.SavedFormService.Purpose;
import org.candour.proof.ByteString;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.FormBaseline;
import org.candour.web.common.form.StaleFormMerge;
import org.jsoup.nodes.Element;

/**
 * A rendered form that saves drafts: one with a long-text control, unless its template says
 * otherwise.
 *
 * <p>{@code static/drafts.js} saves 1.5 seconds after the last keystroke and before leaving the
 * page, even after the session has timed out. Without JavaScript there is a "Save draft" button. A
 * refused or previewed form is saved too. Forms that upload files, and sandboxes, have no drafts.
 *
 * <p>A draft holds only what its author changed. It is hidden if they lose access to the case, or
 * to any case on the meeting's agenda that they could open. It is not encrypted for one browser, so
 * that it follows its author and erasure can reach it. A user keeps their newest 100, for 30 days.
 *
 * <p>The settings of {@code #postForm} are:
 *
 * <ul>
 *   <li>{@code 'draft': false} saves no draft.
 *   <li>{@code 'draft': 'section'} names the hidden fields that tell this form from others at its
 *       URL. The default is those in {@code edits}, or else all but the known version fields.
 *   <li>The attribute {@code data-always-drafted} saves drafts of a form with no long text.
 *   <li>{@code 'saves': true} omits the button, for a form with a Save command of its own. To place
 *       the button yourself and show it to everyone, call {@code #saveDraftButton()}.
 * </ul>
 *
 * <p>{@code FormFlow.keepingDraft} and {@code FormFlow.endingDraft} override when it is deleted.
 *
 * @param idPrefix the start of the id of each of its drafts
 */
record DraftForm(EditForm form, String idPrefix) {

  /** The attribute of a form that saves drafts even without a long-text control. */
  static final String ALWAYS = "data-always-drafted";

  /** Hidden fields that can differ between two showings of the same form. */
  private static final Set<String> NOT_IDENTIFYING =
      Set.of(
          RawPostedForm.TOKEN,
          RawPostedForm.TITLE,
          FormBaseline.FIELD,
          "key",
          "seen",
          "shown",
          "sure",
          "meant",
          "revision",
          "chronology",
          "was",
          "option",
          "basis");

  private static final Pattern DETAILS_OR_NAME =
      Pattern.compile("<details\\b[^>]*>|</details>| name=\"([^\"]*)\"");

  /** Finds the forms of the page at this URL. */
  static List<DraftForm> in(String page, String url) {
    List<DraftForm> forms = new ArrayList<>();
    Map<String, Integer> occurrences = new HashMap<>();
    for (EditForm form : EditForm.draftableIn(page)) {
      if (savesDrafts(form.element())) {
        String identity = identity(form.element(), url);
        forms.add(
            new DraftForm(form, idPrefix(identity, occurrences.merge(identity, 1, Integer::sum))));
      }
    }
    return forms;
  }

  /** Returns the id prefix of the only form with this action, if no hidden field identifies it. */
  static String idPrefixAt(String action) {
    return idPrefix(identity(action, Stream.empty()), 1);
  }

  private static String idPrefix(String identity, int occurrence) {
    String hash = ByteString.utf8(identity + occurrence).sha256().hex();
    return Purpose.DRAFT.idPrefix() + hash.substring(0, DraftToken.PART_LENGTH);
  }

  /** Returns the id for a new window's draft. */
  static String newId(String idPrefix) {
    return idPrefix + Secret.generate().hash().hex().substring(0, DraftToken.PART_LENGTH);
  }

  /** A form that already has a token is passing on the answers of another. */
  private static boolean savesDrafts(Element form) {
    return form.is("[method=post]:not([enctype], [data-draft=false])")
        && (form.hasAttr(ALWAYS) || form.selectFirst("textarea:not([name=why], [form])") != null)
        && form.selectFirst("input[name=" + RawPostedForm.TOKEN + "]") != null
        && form.selectFirst("input[name=" + DraftToken.FIELD + "]") == null;
  }

  private static String identity(Element form, String url) {
    String setting = form.hasAttr("data-draft") ? "data-draft" : "data-edits";
    Predicate<String> identifies =
        form.hasAttr(setting)
            ? List.of(form.attr(setting).split(" ", -1))::contains
            : name -> !NOT_IDENTIFYING.contains(name);
    String action = form.attr("action").replaceFirst("#.*", "");
    return identity(
        action.isEmpty() ? url : action,
        form.select("input[type=hidden]").stream()
            .filter(input -> identifies.test(input.attr("name")))
            .map(input -> input.attr("name") + "=" + input.val()));
  }

  private static String identity(String action, Stream<String> fields) {
    return fields.sorted().collect(Collectors.joining("\n", action + "\n", "\n"));
  }

  /** Whether any of its text areas is among these fields. */
  boolean asksForTextIn(Map<String, List<String>> fields) {
    return form.element().select("textarea").eachAttr("name").stream()
        .anyMatch(fields::containsKey);
  }

  boolean owns(String draftId) {
    return draftId.startsWith(idPrefix);
  }

  /** Includes hidden fields, so that what they carry is not taken for something typed. */
  FormBaseline baseline() {
    Map<String, List<String>> shown = form.allValues();
    for (Element hidden : form.element().select("input[type=hidden]")) {
      shown.computeIfAbsent(hidden.attr("name"), name -> new ArrayList<>()).add(hidden.val());
    }
    shown.keySet().removeAll(DraftAnswers.PAGE_STATE);
    return FormBaseline.of(shown);
  }

  /** Whether the template has a button of its own that saves without sending. */
  boolean hasSaveButton() {
    return form.element().hasAttr("data-saves")
        || form.element().selectFirst("[name=" + FormDrafts.SAVE_BUTTON + "]") != null;
  }

  /**
   * A form's markup with a draft in it.
   *
   * @param changed the fields that now differ from the record
   * @param conflicts the saved answers that the draft replaces, although they changed after it was
   *     begun
   * @param older the answers of the draft that are left out, because others have been saved
   * @param left what was typed in fields that the form no longer has
   */
  record Restored(
      String html,
      Set<String> changed,
      List<AnswerLine> conflicts,
      List<AnswerLine> older,
      List<String> left) {}

  /**
   * Puts a draft in the form. An answer saved since it was begun stays, unless {@code draftWins}.
   */
  Restored restore(String html, DraftAnswers answers, boolean draftWins) {
    Map<String, List<String>> current = form.allValues();
    StaleFormMerge merge = StaleFormMerge.of(answers.baseline(), answers.fields(), current);
    Set<String> stored =
        form.values().keySet().stream().map(FormBaseline::questionOf).collect(Collectors.toSet());
    List<String> conflicts = merge.conflicts().stream().filter(stored::contains).toList();
    Map<String, List<String>> shown =
        draftWins
            ? merge.fields()
            : new StaleFormMerge(merge.fields(), conflicts).yieldingTo(current);
    Set<String> changed =
        current.keySet().stream()
            .filter(field -> differs(FormBaseline.questionOf(field), shown, current))
            .collect(Collectors.toSet());
    Set<String> present = new HashSet<>(form.element().select("[name]").eachAttr("name"));
    return new Restored(
        RefilledForm.ofFields(html, shown).page(),
        changed,
        draftWins ? form.answers(conflicts) : List.of(),
        draftWins || conflicts.isEmpty()
            ? List.of()
            : filled(html, merge.fields()).answers(conflicts),
        answers.textsOutside(present));
  }

  private static EditForm filled(String html, Map<String, List<String>> fields) {
    return EditForm.draftableIn(RefilledForm.ofFields(html, fields).page()).get(0);
  }

  private static boolean differs(
      String question, Map<String, List<String>> one, Map<String, List<String>> other) {
    return !FormBaseline.mark(question, one).equals(FormBaseline.mark(question, other));
  }

  /**
   * Opens the folded sections around these fields, so that nothing restored is sent unseen.
   *
   * @param page a page up to the end of the form
   * @param formStart where the form begins in it
   */
  static String unfold(String page, int formStart, Set<String> fields) {
    Deque<Integer> enclosing = new ArrayDeque<>();
    Set<Integer> toOpen = new HashSet<>();
    Matcher tag = DETAILS_OR_NAME.matcher(page);
    while (tag.find()) {
      if (tag.group().startsWith("<details")) {
        enclosing.push(tag.start());
      } else if (tag.group(1) == null) {
        enclosing.poll();
      } else if (tag.start() > formStart && fields.contains(tag.group(1))) {
        toOpen.addAll(enclosing);
      }
    }
    return tag.replaceAll(
        found -> {
          boolean opens = toOpen.contains(found.start()) && !found.group().matches(".* open[ >].*");
          return Matcher.quoteReplacement(
              opens ? found.group().replace("<details", "<details open") : found.group());
        });
  }
}
