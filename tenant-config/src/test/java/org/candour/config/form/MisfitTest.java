package org.candour.config.form;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.Posted;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.part.OtherForm;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.Statement;
import org.candour.config.plain.Unsaid;
import org.junit.jupiter.api.Test;

class MisfitTest {
  private static final Manuscript FENMOOR = EveryPart.of("fenmoor");
  private static final String FORUM = "bodies.learning-forum.quorum";

  @Test
  void aNumberThatIsNoneIsRefusedAtItsField() {
    PartForm quorum = PartForm.of(FENMOOR, FORUM, "quorum");
    Sent sent = sent(quorum, Map.of("at-least", List.of("banana")));
    assertEquals(
        List.of(
            new Wrong(
                "at-least", "Enter a whole number from 1 to 99, or a share such as half or 2/3")),
        quorum.wrong(quorum.understood(sent)));
  }

  /** A user who starts a quorum sees all missing and invalid fields at once. */
  @Test
  void everyFieldIsToldOfAtOnce() {
    PartForm first = PartForm.of(FENMOOR, "bodies.learning-forum.decides by", "way to decide");
    assertFalse(first.wrong(sent(first, Map.of())).isEmpty());
    PartForm quorum = PartForm.of(FENMOOR, FORUM, "quorum");
    Sent sent = sent(quorum, Map.of("at-least", List.of("banana"), "rule-says", List.of("")));
    assertEquals(
        List.of("rule-says", "at-least"),
        quorum.wrong(quorum.understood(sent)).stream().map(Wrong::name).toList());
  }

  @Test
  void aNumberInWordsIsUnderstood() {
    PartForm quorum = PartForm.of(FENMOOR, FORUM, "quorum");
    assertEquals(
        FENMOOR.yaml().replace("at least: 2, of: different", "at least: 6, of: different"),
        saved(quorum, Map.of("at-least", List.of("Six "))));
  }

  @Test
  void howManyIsUnderstoodAsPeopleSayIt() {
    Map<String, String> meant =
        Map.of("3 people", "3", "At least four members", "4", "50%", "half", "two thirds", "2/3");
    meant.forEach((typed, count) -> assertEquals(count, OtherForm.count(typed)));
    PartForm quorum = PartForm.of(FENMOOR, FORUM, "quorum");
    assertEquals(
        FENMOOR.yaml().replace("at least: 2, of: different", "at least: 3, of: different"),
        saved(quorum, Map.of("at-least", List.of("3 people"))));
  }

  /** The policy states the base of a majority differently from that of a fixed number of people. */
  @Test
  void aMajorityIsAnAnswerAndWhoJoinsOnlineNeedNotBeSaid() {
    PartForm quorum = PartForm.of(FENMOOR, FORUM, "quorum");
    Map<String, List<String>> answers =
        Map.of("at-least", List.of("A majority"), "of", List.of(), "online", List.of());
    String changed = saved(quorum, answers);
    ReadDraft read = ReadDraft.of(changed, Posted.unknown());
    assertEquals(List.of(), read.defects());
    assertEquals(
        List.of(
            "More than half of the filled seats. Only members and their deputies count, each person"
                + " once."),
        said(read.policy().orElseThrow(), FORUM));
    PartForm again = PartForm.of(Manuscript.of(changed).orElseThrow(), FORUM, "quorum");
    assertEquals(List.of("a majority"), again.shown().get("at-least"));
    assertEquals(
        List.of("of"),
        quorum.wrong(sent(quorum, Map.of("at-least", List.of("half")))).stream()
            .map(Wrong::name)
            .toList());
  }

  @Test
  void anAmountIsUnderstoodWithItsUnit() {
    PartForm limit = PartForm.of(FENMOOR, "reviews.joint-review.steps.findings", Blanks.LIMIT);
    String field = field(limit, "30");
    for (String typed : List.of("10", "ten", "10 working days", "Ten working days")) {
      assertEquals(
          FENMOOR.yaml().replace("within: 30 days", "within: 10 working days"),
          saved(limit, Map.of(field, List.of(typed), field + ".unit", List.of("working days"))));
    }
    Sent sent = sent(limit, Map.of(field, List.of("soon")));
    assertEquals(
        List.of(new Wrong(field, "Enter an amount such as 5 working days, 24 hours or 6 months")),
        limit.wrong(limit.understood(sent)));
  }

  /** For every field, a value that the form does not offer never reaches the policy. */
  @Test
  void everyKindOfFieldRefusesWhatItCannotMean() {
    List<String> taken = new ArrayList<>();
    Set<String> fields = new HashSet<>();
    for (String at : FENMOOR.layout().paths()) {
      Optional<String> part = PartWords.part(at);
      if (part.isPresent() && FENMOOR.layout().value(at).orElse("") instanceof Map<?, ?>) {
        PartForm form = PartForm.of(FENMOOR, at, part.get());
        for (Blank blank : form.blanks()) {
          boolean offers =
              switch (blank.kind()) {
                case YES_NO, WORD, WORDS, NAME, NAMES, STEPS, AMOUNT -> true;
                default -> false;
              };
          if (offers
              && form.value().containsKey(blank.key())
              && fields.add(blank.kind() + " " + blank.names())) {
            Sent sent = sent(form, Map.of(blank.name(), List.of("no such thing")));
            if (form.wrong(form.understood(sent)).stream()
                .noneMatch(one -> one.name().equals(blank.name()))) {
              taken.add(at + ": " + blank.name() + " " + blank.kind());
            }
          }
        }
      }
    }
    assertTrue(fields.size() > 12, "fields: " + fields);
    assertEquals("", String.join("\n", taken));
  }

  /** A new partnership bases its first choices on documents that its policy does not list yet. */
  @Test
  void aRuleRestsOnADocumentThatIsNamedRightThere() {
    PartForm quorum = PartForm.of(FENMOOR, FORUM, "quorum");
    Map<String, List<String>> own =
        Map.of(
            RuleForm.DOCUMENT, List.of(OwnDocument.OWN),
            RuleForm.SECTION, List.of("page 2"),
            OwnDocument.NAME, List.of("Terms of reference, 2026"));
    String changed = saved(quorum, own);
    Manuscript text = Manuscript.of(changed).orElseThrow();
    assertEquals(
        Optional.of("Terms of reference, 2026"),
        text.layout().value("documents.Terms of reference 2026"));
    assertEquals(
        Optional.of("Terms of reference 2026, page 2"), text.layout().value(FORUM + ".cites"));
    assertEquals(List.of(), ReadDraft.of(changed, Posted.unknown()).defects());
    assertEquals(
        List.of(new Wrong(OwnDocument.NAME, "Enter the name of your document")),
        quorum.wrong(sent(quorum, Map.of(RuleForm.DOCUMENT, List.of(OwnDocument.OWN)))));
  }

  /** The fallback that the engine uses for an invalid number must not be shown as a rule. */
  @Test
  void whatCannotBeReadIsNotSaid() {
    String bent = new Edit.Put(FORUM + ".at least", "banana").on(FENMOOR.yaml());
    PlainPolicy policy = ReadDraft.of(bent, Posted.unknown()).policy().orElseThrow();
    List<String> quorum = said(policy, FORUM);
    assertEquals(List.of(Unsaid.SAYS), quorum);
    PlainPolicy sound = ReadDraft.of(FENMOOR.yaml(), Posted.unknown()).policy().orElseThrow();
    assertFalse(said(sound, FORUM).contains(Unsaid.SAYS));
    assertEquals(
        said(sound, "bodies.practice-panel.quorum"), said(policy, "bodies.practice-panel.quorum"));
  }

  private static List<String> said(PlainPolicy policy, String at) {
    return policy
        .clauses()
        .flatMap(clause -> clause.statements().stream())
        .filter(one -> one.at().equals(at))
        .map(Statement::says)
        .toList();
  }

  private static String field(PartForm form, String shows) {
    return form.shown().entrySet().stream()
        .filter(e -> e.getValue().equals(List.of(shows)))
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private static Sent sent(PartForm form, Map<String, List<String>> answers) {
    Map<String, List<String>> all = new HashMap<>(form.shown());
    all.putAll(answers);
    return name -> all.getOrDefault(name, List.of());
  }

  private static String saved(PartForm form, Map<String, List<String>> answers) {
    Sent sent = form.understood(sent(form, answers));
    assertEquals(List.of(), form.wrong(sent));
    return Edits.on(form.text().yaml(), form.edits(sent));
  }
}
