package org.candour.web.policy.parts;

import java.time.LocalDate;
import java.time.Month;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.form.Blank;
import org.candour.config.form.Blank.Kind;
import org.candour.config.form.CasesForm;
import org.candour.config.form.CountedDay;
import org.candour.config.form.Manuscript;
import org.candour.config.form.OwnDocument;
import org.candour.config.form.PartForm;
import org.candour.config.form.PartWords;
import org.candour.config.form.Pick;
import org.candour.config.form.RuleForm;
import org.candour.config.form.Sheet;
import org.candour.config.form.WordForm;
import org.candour.config.form.Wrong;
import org.candour.config.plain.Chapter;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.policy.parts.PartPage.RuleFields;
import org.candour.web.shared.Link;

/** Builds the view model of a section's form, with the input so far. */
record PartPages(OpenDraft draft, AskedPart asking, Submitted said, List<FieldError> wrong) {
  private static final List<Pick> WAYS =
      List.of(
          new Pick("all of", "All of these", ""),
          new Pick("any of", "Any of these", ""),
          new Pick("none of", "None of these", ""));

  PartPage page(int seen) {
    Manuscript text = draft.read().text().orElseThrow();
    Sheet sheet = asking.sheet(text);
    if (sheet instanceof PartForm form) {
      return part(text, form, seen);
    }
    return sheet instanceof CasesForm cases
        ? page(text, "In which cases?", seen, cases(cases), List.of())
        : page(text, "Change some words", seen, word((WordForm) sheet), List.of());
  }

  private PartPage part(Manuscript text, PartForm form, int seen) {
    String focus = asking.adding() || asking.only() ? "" : asking.spot(text).focus();
    FieldView.Maker maker = maker(form.at(), form.value());
    List<Blank> asked = form.blanks().stream().filter(one -> !one.kind().apart()).toList();
    List<FieldView> shown =
        maker.all(asked.stream().filter(one -> PartPage.first(one, focus)).toList());
    List<FieldView> more =
        maker.all(asked.stream().filter(one -> !PartPage.first(one, focus)).toList());
    String a = PartWords.a(form.part());
    PartPage page =
        page(text, asking.adding() ? "Add " + a : "Change " + the(a), seen, shown, more);
    return new PartPage(
        page.action(),
        page.back(),
        form.removable().map(draft::removal).orElse(""),
        page.title(),
        page.about(),
        page.asked(),
        page.seen(),
        form.rule().isPresent(),
        form.rule().map(rule -> rule(text, rule, form.part())).orElseGet(PartPages::none),
        shown,
        more,
        more.stream().anyMatch(one -> !one.error().isEmpty()),
        asking.adding() ? List.of() : within(form),
        page.wrong(),
        asking.adding() ? "" : silence(text, form.at()),
        counted(form));
  }

  /** Returns a worked example of the date that the current time limit produces. */
  private String counted(PartForm form) {
    return draft
        .read()
        .framework()
        .flatMap(
            framework ->
                CountedDay.of(
                    framework,
                    form.at(),
                    form.rule().map(RuleForm::id).orElse(""),
                    LocalDate.of(2026, Month.JUNE, 1)))
        .filter(day -> form.part().equals("limit") || form.part().equals("limit keys"))
        .orElse("");
  }

  /**
   * Returns the "not set" value that can replace the section; empty if it already has that value.
   */
  private static String silence(Manuscript text, String at) {
    return PartForm.silence(at)
        .filter(nothing -> !text.layout().value(at).equals(Optional.of(nothing)))
        .orElse("");
  }

  private static String the(String a) {
    return a.replaceFirst("^an? ", "the ");
  }

  private PartPage page(
      Manuscript text, String title, int seen, List<FieldView> shown, List<FieldView> more) {
    String at = asking.at();
    return new PartPage(
        asking.form(draft, text),
        back(draft, at),
        "",
        title,
        text.trail(at),
        asking.carried(),
        draft.seen(seen),
        false,
        none(),
        shown,
        more,
        false,
        List.of(),
        ErrorSummary.of(wrong),
        "",
        "");
  }

  private FieldView.Maker maker(String at, Map<?, ?> value) {
    return new FieldView.Maker(
        draft,
        at,
        value,
        said,
        wrong.stream().map(one -> new Wrong(one.control(), one.reason().says())).toList());
  }

  /** Returns links to the subsections that have their own page. */
  private List<Link> within(PartForm form) {
    List<Link> links = new ArrayList<>();
    apart(form.blanks(), form, links);
    return links;
  }

  private void apart(List<Blank> blanks, PartForm form, List<Link> links) {
    for (Blank blank : blanks) {
      if (blank.kind() == Kind.WHICH) {
        PartForm.now(blank, form.value()).ifPresent(one -> apart(one.blanks(), form, links));
      } else if (blank.kind().apart()) {
        links.add(Link.to(blank.label(), draft.part(form.at() + "." + blank.key(), "")));
      }
    }
  }

  private List<FieldView> cases(CasesForm cases) {
    List<FieldView> fields = new ArrayList<>();
    FieldView.Maker maker = maker(cases.at(), Map.of());
    fields.add(maker.given(CasesForm.HOW, "radios", "Which of the lines must hold?", WAYS));
    for (int i = 0; i < cases.lines().size() + CasesForm.MORE; i++) {
      List<Pick> picks = new ArrayList<>();
      picks.add(new Pick("", i < cases.lines().size() ? "Leave this line out" : "Nothing", ""));
      if (i < cases.lines().size()) {
        CasesForm.Line line = cases.lines().get(i);
        picks.add(new Pick(line.at().isEmpty() ? line.value() : line.at(), line.label(), ""));
      }
      cases.picks().stream()
          .filter(pick -> picks.stream().noneMatch(one -> one.value().equals(pick.value())))
          .forEach(picks::add);
      String label = i < cases.lines().size() ? "Line " + (i + 1) : "One more line";
      fields.add(maker.given(CasesForm.LINE + i, "select", label, picks));
    }
    return fields;
  }

  private List<FieldView> word(WordForm word) {
    FieldView.Maker maker = maker(word.at(), Map.of());
    List<FieldView> fields = new ArrayList<>();
    if (word.called()) {
      fields.add(maker.given(WordForm.KEY, "text", "What does it stand for?", List.of()));
    }
    fields.add(maker.given(WordForm.WORD, "text", word.label(), List.of()));
    return fields;
  }

  private RuleFields rule(Manuscript text, RuleForm rule, String part) {
    List<Pick> posts = text.lexicon().picks(List.of("posts"), "", Map.of());
    List<Pick> rules = new ArrayList<>(List.of(new Pick("", "A rule of its own", "")));
    if (PartPage.isNew(rule)) {
      rules.addAll(text.lexicon().picks(List.of("rules"), "", Map.of()));
    }
    return new RuleFields(
        rule.id(),
        said.text(RuleForm.SAYS),
        said.text(RuleForm.SECTION),
        said.text(RuleForm.ASSUMED),
        rule.needed(),
        part.equals("question")
            ? "With this, the question has to be answered. Without it, it may be left open."
            : "",
        rule.others(),
        rule.twin(),
        PartPage.picks("f-rule-document", text.documents(), List.of(said.text(RuleForm.DOCUMENT))),
        PartPage.picks("f-rule-level", PartPage.LEVELS, List.of(said.text(RuleForm.LEVEL))),
        PartPage.picks("f-rule-aside", posts, said.all(RuleForm.ASIDE)),
        rules.size() > 1
            ? PartPage.picks("f-rule-same", rules, List.of(said.text(RuleForm.SAME)))
            : List.of(),
        FieldError.with(FieldView.id(RuleForm.SAYS), wrong),
        FieldError.with(FieldView.id(RuleForm.DOCUMENT), wrong),
        FieldError.with(FieldView.id(RuleForm.LEVEL), wrong),
        own(said.is(RuleForm.DOCUMENT, OwnDocument.OWN)),
        said.text(OwnDocument.NAME),
        FieldError.with(FieldView.id(OwnDocument.NAME), wrong),
        said.text(OwnDocument.LINK),
        FieldError.with(FieldView.id(OwnDocument.LINK), wrong));
  }

  private static FieldView.PickView own(boolean picked) {
    return new FieldView.PickView(
        "f-rule-document-own", OwnDocument.OWN, "Our own document, which is not here yet", picked);
  }

  private static RuleFields none() {
    return new RuleFields(
        "",
        "",
        "",
        "",
        false,
        "",
        0,
        "",
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        "",
        "",
        "",
        own(false),
        "",
        "",
        "",
        "");
  }

  /** Returns the URL of the chapter and heading that cover a path. */
  static String back(OpenDraft draft, String at) {
    return draft.chapters()
        + draft.read().policy().stream()
            .flatMap(policy -> policy.chapters().stream())
            .filter(one -> SentenceView.within(at, one.at()))
            .findFirst()
            .map(one -> "/" + one.id() + "#" + section(one, at).id())
            .orElse("");
  }

  private static Chapter section(Chapter chapter, String at) {
    return chapter.chapters().stream()
        .filter(below -> SentenceView.within(at, below.at()))
        .findFirst()
        .map(below -> section(below, at))
        .orElse(chapter);
  }
}
