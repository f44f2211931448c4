package org.candour.config.builder;

import java.util.List;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.SectionNames;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** Adds the roles, panels and organisations that a builder form names but the policy lacks. */
final class PartyChoices {
  static final List<PolicyFormOption> TYPES =
      PolicyFormOption.listOf(
          "posts", "A role",
          "bodies", "A panel or group",
          "agencies", "An organisation in the partnership",
          "outside", "An external organisation");

  private PartyChoices() {}

  /** Returns the names of all parties except one. */
  static List<String> namesExcept(PolicyNode root, String id) {
    return KeyGroup.PARTIES.keys().stream()
        .flatMap(collection -> SectionNames.namesExcept(root.get(collection), id).stream())
        .toList();
  }

  /** Adds the party named in a field to one of the {@link #TYPES}, and returns its id. */
  static String add(
      Entries entries, PolicyDocument document, SourceInputs source, String field, String type) {
    String name = entries.name(field, "Enter a name", namesExcept(document.root(), ""));
    PolicyNode party = PolicyNode.empty().set("name", name);
    if (type.equals("bodies")) {
      source.defineRule(entries, document, party, PanelForm.sentence(name), "refuse");
      party.open("seats").open("members").set("name", "Member").set("places", "20");
      KeyGroup.BODY_SETTINGS.keys().forEach(key -> party.set(key, PanelForm.NOT_SET));
    }
    return document.add(PolicyPath.of(type), name, type.equals("outside") ? name : party);
  }
}
