package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.NameValidator;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/**
 * Adds a criterion to a review type, with the yes or no questions that the referral asks for it.
 */
final class CriterionForm extends BuilderForm {
  private static final List<PolicyFormOption> STRENGTHS =
      PolicyFormOption.listOf(
          "must meet", "It must be met",
          "mandatory", "If it is met, there must be a review",
          "must weigh", "It must be taken into account",
          "have regard", "It should be considered",
          "excludes", "If it is met, this type of review is ruled out");

  private final PolicyPath reviewPath;

  CriterionForm(EditablePolicy policy, PolicyPath reviewPath) {
    super(policy);
    this.reviewPath = reviewPath;
  }

  @Override
  public String title() {
    return "Criteria";
  }

  @Override
  void fill(FormValues values) {
    values.put("strength", "must meet");
    values.put("how", "all of");
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<PolicyFormOption> known =
        options(reviewPath, "facts").stream()
            .filter(fact -> root.get("facts").get(fact.value()).text("takes").equals("yes or no"))
            .toList();
    return List.of(
        InputGroup.of(
            "about",
            "Add a criterion",
            List.of(
                FormField.text("name", "Name of the criterion"),
                FormField.of(Widget.LINES, "conditions", "Its conditions, one on each line")
                    .withHint(
                        "For example, The adult has care and support needs. The referral will ask if each is true."),
                FormField.of(
                    Widget.BOXES, "details", "Conditions that your policy already has", known),
                FormField.of(
                    Widget.RADIOS,
                    "how",
                    "How many of the conditions are needed?",
                    PolicyFormOption.listOf("all of", "All of them", "any of", "Any one of them")),
                FormField.select("strength", "How does it affect the decision?", STRENGTHS)
                    .withHint("A decision that goes against it is allowed, but flagged."),
                SourceInputs.wordingInput())),
        new SourceInputs(policy).group(""));
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    String name =
        entries.name(
            "name",
            "Enter the name of the criterion",
            SectionNames.namesExcept(root.at(reviewPath).get("tests"), ""));
    List<String> facts = new ArrayList<>(entries.all("details"));
    for (String line : entries.lines("conditions")) {
      NameValidator.problem(line, SectionNames.namesExcept(document.root().get("facts"), ""))
          .ifPresent(problem -> entries.reject("conditions", problem));
      facts.add(
          document.add(
              PolicyPath.of("facts"),
              line,
              PolicyNode.empty().set("name", line).set("takes", "yes or no")));
    }
    if (facts.isEmpty()) {
      entries.reject("conditions", "Enter or select at least one condition");
    }
    String how = entries.required("how", "Select how many of the conditions are needed");
    List<String> conditions =
        facts.stream().map(id -> SectionNames.nameOf(document.root().get("facts"), id)).toList();
    PolicyNode criterion = PolicyNode.empty().set("name", name);
    new SourceInputs(policy)
        .defineMainRule(
            entries,
            document,
            criterion,
            "“"
                + name
                + "” is met if "
                + how
                + " these apply: "
                + Sentence.withFullStop(String.join("; ", conditions)),
            "warn");
    criterion.set("strength", entries.required("strength", "Select how it affects the decision"));
    criterion.set(how, facts.stream().map(fact -> Map.of("fact", fact)).toList());
    PolicyNode referral = document.open(reviewPath.child("referral"));
    referral.set(
        "facts",
        Stream.concat(referral.texts("facts").stream(), facts.stream()).distinct().toList());
    PolicyPath tests = reviewPath.child("tests");
    return tests.child(document.add(tests, name, criterion));
  }
}
