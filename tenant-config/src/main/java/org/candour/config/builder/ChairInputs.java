package org.candour.config.builder;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.form.FormField;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;

/** The choice on each member's row of whether they chair the panel. */
record ChairInputs(SourceInputs source, PolicyNode panel) {
  static final String FIELD = "chairs";
  private static final String KEY = "chair";

  /** An office, with the keys that give it to a post and to a seat. */
  private enum Office {
    CHAIR("chair", "post", "member"),
    VICE("vice chair", "vice", "vice member");

    private final String value;
    private final String postKey;
    private final String seatKey;

    Office(String value, String postKey, String seatKey) {
      this.value = value;
      this.postKey = postKey;
      this.seatKey = seatKey;
    }
  }

  /** Returns a copy of the setting, expanding a chair that is written as just a post. */
  private PolicyNode current() {
    PolicyNode chair = panel.get(KEY);
    return chair.isText() && !chair.is(PanelForm.NOT_SET)
        ? PolicyNode.empty().put(Office.CHAIR.postKey, chair)
        : chair.orEmpty().copy();
  }

  /** Returns the seat that has an office, in its own right or through its only post. */
  private Optional<PolicyNode> holder(Office office) {
    PolicyNode chair = current();
    return panel.get("seats").children().stream()
        .filter(
            seat ->
                chair.get(office.seatKey).is(seat.key())
                    || seat.texts("held by").equals(List.of(chair.text(office.postKey))))
        .findFirst();
  }

  /** Whether there is a chair that no row can show, such as a rotating one. */
  private boolean isSetElsewhere() {
    return current().hasKeys() && holder(Office.CHAIR).isEmpty();
  }

  String hint() {
    return isSetElsewhere()
        ? " The chair is set under “Rotating or conditional chair”. Selecting a member to chair replaces that setting."
        : "";
  }

  void fill(FormValues values, RowKey row) {
    values.put(
        row.field(FIELD),
        Stream.of(Office.values())
            .filter(
                office -> holder(office).filter(seat -> seat.key().equals(row.id())).isPresent())
            .map(office -> office.value)
            .findFirst()
            .orElse(""));
  }

  FormField input(RowKey row) {
    return FormField.select(
        row.field(FIELD),
        "Chairs",
        PolicyFormOption.listOf(
            "", "No", Office.CHAIR.value, "Yes", Office.VICE.value, "When the chair is absent"));
  }

  /** Applies the choices, given the seat of each row that remains. */
  void apply(
      Entries entries, PolicyDocument document, PolicyNode changed, Map<RowKey, PolicyNode> seats) {
    Optional<RowKey> chairRow = selected(entries, seats.keySet(), Office.CHAIR);
    Optional<RowKey> viceRow = selected(entries, seats.keySet(), Office.VICE);
    if (chairRow.isEmpty() && !isSetElsewhere()) {
      viceRow.ifPresent(
          row ->
              entries.reject(
                  row.field(FIELD),
                  "Select who chairs, or do not select anyone to chair in their absence"));
      changed.set(KEY, PanelForm.NOT_SET);
      return;
    }
    PolicyNode chair = current();
    assign(chair, Office.CHAIR, chairRow.map(seats::get));
    assign(chair, Office.VICE, viceRow.map(seats::get));
    String sentence = sentence(changed, chairRow.map(seats::get));
    PolicyDocument.reword(chair, sentence(panel, holder(Office.CHAIR)), sentence);
    if (!chair.equals(current())) {
      if (!chair.has("rule")) {
        source.defineRule(entries, document, chair, sentence, "refuse");
      } else {
        source.cite(entries, document, chair, sentence);
      }
      changed.set(KEY, chair);
    }
  }

  private static Optional<RowKey> selected(Entries entries, Set<RowKey> rows, Office office) {
    List<RowKey> selected =
        rows.stream().filter(row -> entries.is(row.field(FIELD), office.value)).toList();
    if (selected.size() > 1) {
      entries.reject(selected.get(1).field(FIELD), "Select only one member as the " + office.value);
    }
    return selected.stream().findFirst();
  }

  private void assign(PolicyNode chair, Office office, Optional<PolicyNode> seat) {
    if (seat.map(ChairInputs::identity).equals(holder(office).map(ChairInputs::identity))) {
      return;
    }
    if (office == Office.CHAIR) {
      chair.remove(KeyGroup.CHAIR_SELECTION.keys());
    }
    chair.remove(office.postKey, office.seatKey);
    seat.ifPresent(member -> chair.set(office.seatKey, member.key()));
  }

  private static List<Object> identity(PolicyNode seat) {
    return List.of(seat.key(), seat.texts("held by"));
  }

  private static String sentence(PolicyNode body, Optional<PolicyNode> seat) {
    return "The "
        + body.text("name")
        + seat.map(member -> " is chaired by its member “" + member.text("name") + "”.")
            .orElse(" has a chair and a vice chair.");
  }
}
