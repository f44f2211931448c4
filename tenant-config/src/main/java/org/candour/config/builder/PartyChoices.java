package org.candour.config.builder;

import java.util.List;
import org.candour.config.form.PolicyFormOption;

/** Adds the roles, panels and organisations that a builder form names but the policy lacks. */
final class PartyChoices {
  static final List<PolicyFormOption> TYPES =
      Input.optionsOf(
          "posts", "A role",
          "bodies", "A panel or group",
          "agencies", "An organisation in the partnership",
          "outside", "An external organisation");

  private static final List<String> COLLECTIONS = List.of("posts", "bodies", "agencies", "outside");

  private PartyChoices() {}

  /** Returns the names of all parties except one. */
  static List<String> namesExcept(Node root, String id) {
    return COLLECTIONS.stream()
        .flatMap(collection -> root.get(collection).namesExcept(id).stream())
        .toList();
  }

  /** Adds the party named in a field to one of the {@link #TYPES}, and returns its id. */
  static String add(
      Entries entries, PolicyDocument document, SourceInputs source, String field, String type) {
    String name = entries.name(field, "Enter a name", namesExcept(document.root(), ""));
    Node party = Node.empty().set("name", name);
    if (type.equals("bodies")) {
      source.defineRule(entries, document, party, PanelForm.sentence(name), "refuse");
      party.open("seats").open("members").set("name", "Member").set("places", "20");
      PanelForm.SETTINGS.forEach(key -> party.set(key, PanelForm.NOT_SET));
    }
    return document.add(type, name, type.equals("outside") ? name : party);
  }
}
