package org.candour.config.builder;

import java.util.ArrayList;
import java.util.List;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;

/** Renames and adds the policy's organisations, or its roles, in one table. */
public final class NamesForm extends BuilderForm {
  private static final String AGENCIES = "agencies";
  private static final String NAME = "name";
  private static final int EMPTY_ROWS = 3;

  private final String collection;
  private final String noun;

  NamesForm(EditablePolicy policy, String collection) {
    super(policy);
    this.collection = collection;
    this.noun = collection.equals(AGENCIES) ? "organisation" : "role";
  }

  /** Whether the collection at a path is edited with this form. */
  public static boolean edits(String path) {
    return path.equals(AGENCIES) || path.equals("posts");
  }

  @Override
  public String title() {
    return "Your " + noun + "s";
  }

  @Override
  void fill(FormValues values) {
    root.get(collection)
        .keys()
        .forEach(id -> values.put(Entries.row(collection, id).field(NAME), currentName(id)));
  }

  private String currentName(String id) {
    return root.get(collection).get(id).findText(NAME).orElse(id);
  }

  private List<Entries.RowKey> rows(Entries entries) {
    return entries.rows(collection, root.get(collection).keys(), EMPTY_ROWS);
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup.Row> rows = new ArrayList<>();
    int added = 0;
    for (Entries.RowKey row : rows(entries)) {
      List<FormField> inputs = List.of(FormField.text(row.field(NAME), "Name"));
      if (row.isNew()) {
        added++;
        rows.add(new InputGroup.Row("New " + noun + " " + added, inputs, "", ""));
      } else {
        rows.add(
            new InputGroup.Row(currentName(row.id()), inputs, "", collection + "." + row.id()));
      }
    }
    return List.of(
        new InputGroup(
            "names",
            "Names",
            "Change any names and add others, then save. To remove one or set its type, save and select “More settings”.",
            rows,
            "Add more rows",
            List.of()));
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    PolicyPath path = PolicyPath.of(collection);
    List<Entries.RowKey> rows = rows(entries);
    List<String> otherParties = PartyChoices.namesExcept(root.copy().remove(collection), "");
    for (Entries.RowKey row : rows) {
      if (entries.changed(row.field(NAME))) {
        List<String> taken = new ArrayList<>(otherParties);
        rows.stream()
            .filter(other -> !other.equals(row))
            .forEach(other -> taken.add(entries.text(other.field(NAME))));
        String name = entries.name(row.field(NAME), "Enter the name of the " + noun, taken);
        if (row.isNew()) {
          document.add(path, name, PolicyNode.empty().set(NAME, name));
        } else {
          document.open(path.child(row.id())).set(NAME, name);
        }
      }
    }
    return path;
  }
}
