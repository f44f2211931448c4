package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.pathway.StepType;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.pathway.PathwayLayout;

/** Test fixture: every kind of question, step and panel edit that the builder's forms offer. */
final class BuilderEdits {
  static final String LOCAL = "local";
  static final String PANEL = "safeguarding-partners";
  private static final String STEPS = "reviews.local.steps";
  private static final String REFERRAL = "reviews.local.referral.asks";
  private static final int MAX_TRIES = 6;

  private BuilderEdits() {}

  /**
   * An edit, which is made only when it is asked for.
   *
   * @param type the type of review that is edited; empty if it is the panel
   * @param result empty if the editor objects to it
   */
  record Edit(String name, String type, Function<EditablePolicy, Optional<EditablePolicy>> result) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** The template, with a quorum, and a review that was built from blank. */
  private static final class Base {
    static final EditablePolicy POLICY = built();

    private static EditablePolicy built() {
      Author author = Author.ofTemplate().withBlankReview("Local");
      author.save("bodies." + PANEL, "quorum: partners");
      author.save(
          REFERRAL,
          "new-question.1.name: Was there an alarm?",
          "new-question.1.type: yes or no",
          "new-question.1.means: something else about the subject",
          "new-question.2.name: Address of the fire",
          "new-question.2.type: short text",
          "new-question.2.means: address of the subject");
      String returns = author.save(STEPS, "type: ASK_AGENCIES", "deadline: within", "within: 10");
      String decision =
          author.save(STEPS, "type: DECISION", "follows: " + returns, "who: " + PANEL);
      String report = author.save(STEPS, "type: ATTACH", "follows: " + decision + "=go-ahead");
      String signOff = author.save(STEPS, "type: SIGN_OFF", "follows: " + report, "who: " + PANEL);
      author.save(
          STEPS,
          "type: TASK",
          "name: Brief staff",
          "follows: " + signOff + "=signed-off",
          "deadline: within",
          "within: 5");
      author.save(
          STEPS + ".brief-staff.asks",
          "new-question.1.name: Were all there?",
          "new-question.1.type: yes or no",
          "new-question.2.name: How many?",
          "new-question.2.type: number");
      return author.policy();
    }
  }

  static EditablePolicy base() {
    return Base.POLICY;
  }

  static Edit form(String type, String path, String... fields) {
    return new Edit(
        path + " " + List.of(fields),
        type,
        policy -> {
          BuilderForm.Result result = Author.submit(policy, path, Author.typed(fields));
          return result.errors().isEmpty() ? EditablePolicy.of(result.text()) : Optional.empty();
        });
  }

  /** Returns a new question on the referral, for each kind of information. */
  static List<Edit> meanings() {
    return Meaning.declarable().stream()
        .filter(meaning -> !meaning.needsList())
        .map(BuilderEdits::asking)
        .toList();
  }

  static Edit asking(Meaning meaning) {
    String type =
        switch (meaning.shape()) {
          case DATE -> "date";
          case YES_OR_NO -> "yes or no";
          default -> "short text";
        };
    return form(
        LOCAL,
        REFERRAL,
        "new-question.1.name: Local question",
        "new-question.1.type: " + type,
        "new-question.1.means: " + meaning.keyword());
  }

  /** Returns each type of answer, and each change to a question or a case detail. */
  static List<Edit> questions() {
    String asks = STEPS + ".brief-staff.asks";
    List<Edit> edits = new ArrayList<>();
    for (PolicyFormOption type : field(asks, "new-question.1.type").options()) {
      // Only agencies can be asked for a chronology.
      edits.add(
          form(
              LOCAL,
              type.value().equals("chronology") ? STEPS + ".send-your-agencys-return.asks" : asks,
              "new-question.1.name: Local question",
              "new-question.1.type: " + type.value(),
              "new-question.1.means: something else",
              "new-question.1.answers: One\nTwo"));
    }
    Stream.of(
            "name: How many came?",
            "hint: Count them",
            "type: money",
            "required: yes",
            "remove: yes")
        .forEach(change -> edits.add(form(LOCAL, asks, "question.how-many." + change)));
    field(REFERRAL, "details")
        .options()
        .forEach(detail -> edits.add(form(LOCAL, REFERRAL, "details: " + detail.value())));
    for (String detail : base().at(PolicyPath.of("reviews.local.referral")).texts("facts")) {
      edits.add(form(LOCAL, REFERRAL, "detail." + detail + ".required: yes"));
      edits.add(removing(detail));
    }
    return edits;
  }

  static Edit removing(String detail) {
    return form(LOCAL, REFERRAL, "detail." + detail + ".remove: yes");
  }

  static Edit reordering() {
    return form(LOCAL, STEPS + ".brief-staff.asks", "up: how-many");
  }

  /** Returns each type of step at each place, and seeded edits of every other kind. */
  static List<Edit> steps() {
    List<Edit> edits = new ArrayList<>();
    for (PathwayLayout.Position plus : editor(base(), LOCAL, 0).positions()) {
      for (StepType step : StepType.values()) {
        edits.add(
            new Edit(
                step + " at " + plus,
                LOCAL,
                policy -> editor(policy, LOCAL, 0).add(plus, step).map(RandomEditor.Edit::result)));
      }
    }
    for (String type : List.of(LOCAL, "rapid-review")) {
      for (RandomEditor.Kind kind : RandomEditor.Kind.values()) {
        for (int seed = 0; seed < 6; seed++) {
          int first = seed * MAX_TRIES;
          edits.add(
              new Edit(
                  kind + " in " + type + ", seed " + seed,
                  type,
                  policy ->
                      IntStream.range(first, first + MAX_TRIES)
                          .mapToObj(next -> editor(policy, type, next).edit(kind))
                          .filter(Optional::isPresent)
                          .findFirst()
                          .flatMap(edit -> edit)
                          .map(RandomEditor.Edit::result)));
        }
      }
    }
    return edits;
  }

  /** Returns each change to a panel's members, quorum, voting and meetings. */
  static List<Edit> panels() {
    List<Edit> edits = new ArrayList<>();
    Stream.of("name: Police lead", "places: 2", "chairs: chair", "deputy: ", "from: ")
        .forEach(change -> edits.add(panel("member.police." + change)));
    edits.add(panel("name: Partners"));
    edits.add(panel("online: does not count"));
    edits.add(panel("new-member.1.name: Nurse"));
    edits.add(panel("new-member.1.name: Lawyer", "new-member.1.adviser: yes"));
    edits.add(replacing("local-authority"));
    edits.add(replacing("local-authority", "health", "police"));
    edits.add(panel("member.police.remove: yes", "quorum: majority"));
    for (FormField.Branch quorum : field("bodies." + PANEL, "quorum").branches()) {
      edits.add(
          panel(
              "quorum: " + quorum.key(),
              "quorum-count: 2",
              "quorum-agencies: 2",
              "quorum-each: police"));
    }
    for (String name : List.of("voting", "frequency")) {
      field("bodies." + PANEL, name)
          .options()
          .forEach(option -> edits.add(panel(name + ": " + option.value())));
    }
    return edits;
  }

  static Edit panel(String... fields) {
    return form("", "bodies." + PANEL, fields);
  }

  /** Returns an edit that replaces positions with others for the same organisations. */
  static Edit replacing(String... seats) {
    List<String> fields = new ArrayList<>();
    for (int at = 0; at < seats.length; at++) {
      String row = "new-member." + (at + 1);
      fields.add("member." + seats[at] + ".remove: yes");
      fields.add(row + ".name: Principal officer " + (at + 1));
      fields.add(
          row
              + ".from: "
              + base().at(PolicyPath.of("bodies." + PANEL + ".seats." + seats[at])).text("agency"));
    }
    return panel(fields.toArray(String[]::new));
  }

  private static RandomEditor editor(EditablePolicy policy, String type, int seed) {
    // Neighbouring seeds give the same first number.
    return new RandomEditor(new Random(new Random(seed).nextLong()), policy, type, "Note sent");
  }

  private static FormField field(String path, String name) {
    BuilderForm form = BuilderForm.at(base(), path).orElseThrow();
    return Author.fields(form, form.values())
        .filter(field -> field.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
