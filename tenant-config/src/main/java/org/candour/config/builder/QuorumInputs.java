package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Widget;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/** A panel's quorum, on the panel's form. */
record QuorumInputs(EditablePolicy policy, PolicyNode root, PolicyNode panel) {
  private static final String TYPE = "quorum";
  private static final String RECOMMENDED = "recommended quorum";
  private static final String EACH_OF = "each of";
  private static final String AT_LEAST = "at least";

  /** The tags of the three statutory safeguarding partners. */
  private static final List<String> PARTNERS =
      List.of("local-authority", "health-partner", "police");

  private boolean hasPartners() {
    return PARTNERS.stream().allMatch(root.get("tags")::has);
  }

  private List<PolicyFormOption> parties() {
    return policy.lexicon().options("tags", "agencies", "posts");
  }

  void fill(FormValues values) {
    values.put(TYPE, fillType(values));
    values.put("online", panel.get(TYPE).text("online"));
  }

  private String fillType(FormValues values) {
    PolicyNode quorum = panel.get(TYPE);
    Set<String> keys =
        KeyGroup.QUORUM_REQUIREMENTS.keys().stream()
            .filter(quorum::has)
            .collect(Collectors.toSet());
    boolean counted = quorum.text(AT_LEAST).matches("\\d+");
    if (!panel.get(TYPE).isMapping()) {
      return panel.get(RECOMMENDED).text("adopted").equals("yes")
          ? "recommended"
          : PanelForm.NOT_SET;
    } else if (keys.equals(Set.of(EACH_OF))
        && hasPartners()
        && Set.copyOf(quorum.texts(EACH_OF)).equals(Set.copyOf(PARTNERS))) {
      return "partners";
    } else if (keys.equals(Set.of(AT_LEAST)) && counted) {
      values.put("quorum-count", quorum.text(AT_LEAST));
      return "count";
    } else if (keys.equals(Set.of("more than")) && quorum.text("more than").equals("half")) {
      return "majority";
    } else if (keys.equals(Set.of(AT_LEAST, "of"))
        && counted
        && quorum.text("of").equals("different agencies")) {
      values.put("quorum-agencies", quorum.text(AT_LEAST));
      return "agencies";
    } else if (keys.equals(Set.of(EACH_OF))
        || (keys.equals(Set.of(EACH_OF, AT_LEAST)) && counted)) {
      values.putAll("quorum-each", quorum.texts(EACH_OF));
      values.put("quorum-total", quorum.text(AT_LEAST));
      return "each";
    }
    return FormField.KEEP;
  }

  List<FormField> inputs() {
    List<FormField.Branch> types = new ArrayList<>();
    if (fillType(new FormValues()).equals(FormField.KEEP)) {
      types.add(FormField.branch(FormField.KEEP, "Keep the current quorum"));
    }
    if (panel.has(RECOMMENDED)) {
      types.add(FormField.branch("recommended", "The recommended quorum"));
    }
    if (hasPartners()) {
      types.add(FormField.branch("partners", "All three safeguarding partners"));
    }
    types.add(
        FormField.branch(
            "count",
            "At least a set number of members",
            FormField.text("quorum-count", "How many members?")));
    types.add(FormField.branch("majority", "More than half of the members"));
    types.add(
        FormField.branch(
            "agencies",
            "Members from a set number of organisations",
            FormField.text("quorum-agencies", "How many organisations?")));
    types.add(
        FormField.branch(
            "each",
            "Something else: particular organisations or roles",
            FormField.of(
                Widget.BOXES, "quorum-each", "At least one member from each of these", parties()),
            FormField.text("quorum-total", "Minimum number of members in all (optional)")));
    types.add(FormField.branch(PanelForm.NOT_SET, "Not set"));
    return List.of(
        FormField.oneOf(TYPE, "Who must be present for a decision?", types),
        FormField.select(
            "online",
            "Do members who attend online count?",
            PolicyFormOption.listOf("", "Not set", "counts", "Yes", "does not count", "No")));
  }

  void apply(Entries entries, PolicyDocument document, PolicyNode changed) {
    boolean adopt = entries.ticked(BuilderForm.ADOPT) && panel.has(RECOMMENDED);
    String type = adopt ? "recommended" : entries.required(TYPE, "Select a quorum, or “Not set”");
    boolean redefined =
        adopt
            || entries.changed(
                TYPE, "quorum-count", "quorum-agencies", "quorum-each", "quorum-total");
    if (!redefined && !entries.changed("online")) {
      return;
    }
    if (changed.has(RECOMMENDED)) {
      changed.get(RECOMMENDED).set("adopted", type.equals("recommended") ? "yes" : "no");
    }
    if (type.equals("recommended") || type.equals(PanelForm.NOT_SET)) {
      changed.set(TYPE, PanelForm.NOT_SET);
      if (entries.changed("online") && !entries.text("online").isEmpty()) {
        changed.get(RECOMMENDED).set("online", entries.text("online"));
        if (type.equals(PanelForm.NOT_SET)) {
          entries.reject(
              TYPE, "Select a quorum, or select “Not set” for members who attend online");
        }
      }
      return;
    }
    PolicyNode quorum =
        PanelForm.setting(
            new SourceInputs(policy), entries, document, changed, TYPE, this::sentence);
    if (redefined && !type.equals(FormField.KEEP)) {
      quorum.remove(KeyGroup.QUORUM_REQUIREMENTS.keys());
      applyType(type, entries, quorum);
    }
    quorum.set("online", entries.text("online"));
  }

  private static void applyType(String type, Entries entries, PolicyNode quorum) {
    switch (type) {
      case "partners" -> quorum.set(EACH_OF, PARTNERS);
      case "count" -> quorum.set(AT_LEAST, entries.count("quorum-count", 99));
      case "majority" -> quorum.set("more than", "half");
      case "agencies" ->
          quorum
              .set(AT_LEAST, entries.count("quorum-agencies", 99))
              .set("of", "different agencies");
      default -> {
        if (entries.all("quorum-each").isEmpty()) {
          entries.reject("quorum-each", "Select who must be present");
        }
        quorum.set(EACH_OF, entries.all("quorum-each"));
        quorum.set(
            AT_LEAST,
            entries.text("quorum-total").isEmpty() ? "" : entries.count("quorum-total", 99));
      }
    }
  }

  private String sentence(Entries entries) {
    List<String> each =
        entries.all("quorum-each").stream()
            .map(party -> BuilderForm.label(parties(), party))
            .sorted()
            .toList();
    String total = entries.text("quorum-total");
    String needed =
        switch (entries.text(TYPE)) {
          case FormField.KEEP -> "the members that this policy requires";
          case "partners" -> "all three safeguarding partners";
          case "count" -> "at least " + entries.text("quorum-count") + " members";
          case "majority" -> "more than half of its members";
          case "agencies" ->
              "members from at least " + entries.text("quorum-agencies") + " organisations";
          default ->
              (total.isEmpty() ? "" : "at least " + total + " members, including ")
                  + "one from each of: "
                  + Sentence.and(each);
        };
    return "The " + entries.text("name") + " is quorate with " + needed + ".";
  }
}
