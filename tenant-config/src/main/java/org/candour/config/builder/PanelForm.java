package org.candour.config.builder;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.config.builder.Entries.RowKey;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormField;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.form.PolicyIdGenerator;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/** Adds or changes a panel or group: its members, chair, quorum, voting and meetings. */
final class PanelForm extends BuilderForm {
  static final String NOT_SET = "not set";

  private static final String LIST = "member";

  private static final String CASTING = "majority with a casting vote";
  private static final List<PolicyFormOption> WAYS =
      PolicyFormOption.listOf(
          NOT_SET,
          "Not set",
          "agreement of all present",
          "Agreement of all members present",
          "majority of those voting",
          "A majority of those voting",
          CASTING,
          "A majority of those voting, and the chair has a casting vote",
          "majority of those present",
          "A majority of those present",
          "majority of the membership",
          "A majority of all members",
          "all members in favour",
          "All members must be in favour");
  private static final List<PolicyFormOption> FREQUENCIES =
      PolicyFormOption.listOf(
          "", "When needed",
          "1 in month", "At least once a month",
          "1 in 2 months", "At least once every 2 months",
          "1 in quarter", "At least once a quarter",
          "3 in year", "At least 3 times a year",
          "2 in year", "At least twice a year",
          "1 in year", "At least once a year",
          "every 2 weeks", "Every 2 weeks",
          "every 4 weeks", "Every 4 weeks",
          "every 6 weeks", "Every 6 weeks",
          "every 8 weeks", "Every 8 weeks");

  private final String id;
  private final PolicyNode panel;
  private final SourceInputs source;
  private final QuorumInputs quorum;
  private final ChairInputs chair;

  PanelForm(EditablePolicy policy, String id) {
    super(policy);
    this.id = id;
    this.panel = root.get("bodies").get(id);
    this.source = new SourceInputs(policy);
    this.chair = new ChairInputs(source, panel);
    this.quorum = new QuorumInputs(policy, root, panel);
  }

  static String sentence(String name) {
    return "The partnership has a panel or group called “" + name + "”.";
  }

  @Override
  public String title() {
    return id.isEmpty() ? "Add a panel or group" : panel.text("name");
  }

  @Override
  void fill(FormValues values) {
    values.put("name", panel.text("name"));
    for (String key : panel.get("seats").keys()) {
      PolicyNode seat = panel.get("seats").get(key);
      RowKey row = Entries.row(LIST, key);
      List<String> from =
          Stream.concat(seat.texts("agency").stream(), seat.texts("held by").stream()).toList();
      values.put(row.field("name"), seat.text("name"));
      values.put(row.field("from"), from.size() > 1 ? FormField.KEEP : String.join("", from));
      chair.fill(values, row);
      values.put(row.field("places"), seat.text("places"));
      values.tick(
          row.field("deputy"),
          seat.text("deputy").equals("yes") || seat.text("named deputy").equals("yes"));
      values.tick(
          row.field("adviser"),
          seat.text("votes").equals("no") && seat.text("counts").equals("no"));
    }
    values.put(
        "voting",
        panel.get("decides by").has("casting vote") ? CASTING : current("decides by", "way"));
    values.put("frequency", frequency());
    quorum.fill(values);
  }

  private String current(String setting, String key) {
    if (panel.get(setting).isMapping()) {
      return panel.get(setting).has(key) ? panel.get(setting).text(key) : FormField.KEEP;
    }
    return panel.has(setting) ? panel.text(setting) : NOT_SET;
  }

  private String frequency() {
    List<PolicyNode> all = panel.items("meetings");
    if (all.isEmpty()) {
      return "";
    }
    PolicyNode first = all.get(0);
    String value =
        first.has("every")
            ? "every " + first.text("every")
            : first.text("at least") + " in " + first.text("in each");
    return all.size() == 1 && FREQUENCIES.stream().anyMatch(option -> option.value().equals(value))
        ? value
        : FormField.KEEP;
  }

  private List<RowKey> rows(Entries entries) {
    return entries.rows(LIST, panel.get("seats").keys(), id.isEmpty() ? 6 : 2);
  }

  @Override
  List<InputGroup> groups(Entries entries) {
    List<InputGroup.Row> members = new ArrayList<>();
    List<PolicyFormOption> from =
        PolicyFormOption.withFirst(
            "", "Any organisation", policy.lexicon().options("agencies", "posts"));
    for (RowKey row : rows(entries)) {
      List<FormField> inputs =
          new ArrayList<>(
              List.of(
                  FormField.text(row.field("name"), "Position"),
                  FormField.select(row.field("from"), "Organisation or role", from),
                  FormField.text(row.field("places"), "Places, if more than 1"),
                  chair.input(row),
                  FormField.check(row.field("deputy"), "Can send a deputy"),
                  FormField.check(row.field("adviser"), "Adviser: no vote, not in the quorum")));
      if (!row.isNew()) {
        inputs.add(FormField.check(row.field("remove"), "Remove"));
      }
      members.add(
          new InputGroup.Row(
              "Member " + (members.size() + 1),
              inputs,
              "",
              row.isNew() ? "" : "bodies." + id + ".seats." + row.id()));
    }
    return List.of(
        InputGroup.of(
            "about", "Name", List.of(FormField.text("name", "Name of the panel or group"))),
        new InputGroup(
            "members",
            "Members",
            "List positions, such as “Designated nurse”. You appoint people to them once the policy is approved. List the chair as a member too."
                + chair.hint(),
            members,
            "Add more members",
            List.of()),
        InputGroup.of("quorum", "Quorum", quorum.inputs()),
        InputGroup.of(
            "meetings",
            "Voting and meetings",
            List.of(
                FormField.select("voting", "How does it decide?", WAYS),
                FormField.select("frequency", "How often does it meet?", FREQUENCIES))),
        source.group(id.isEmpty() ? "refuse" : ""));
  }

  @Override
  PolicyPath apply(Entries entries, PolicyDocument document) {
    String name =
        entries.name(
            "name", "Enter the name of the panel or group", PartyChoices.namesExcept(root, id));
    String panelId =
        id.isEmpty() ? document.add(PolicyPath.of("bodies"), name, PolicyNode.empty()) : id;
    PolicyNode changed = document.root().open("bodies").open(panelId).set("name", name);
    if (id.isEmpty()) {
      source.defineMainRule(entries, document, changed, sentence(name), "refuse");
    } else {
      PolicyDocument.reword(changed, sentence(panel.text("name")), sentence(name));
    }
    Map<RowKey, PolicyNode> seats = applyMembers(entries, changed);
    KeyGroup.BODY_SETTINGS.keys().stream()
        .filter(key -> !changed.has(key))
        .forEach(key -> changed.set(key, NOT_SET));
    chair.apply(entries, document, changed, seats);
    quorum.apply(entries, document, changed);
    if (entries.changed("voting")) {
      applyVoting(entries, document, changed);
    }
    if (entries.changed("frequency")) {
      applyFrequency(entries, document, changed);
    }
    return changed.path();
  }

  /** Returns the seat of each row that remains. */
  private Map<RowKey, PolicyNode> applyMembers(Entries entries, PolicyNode changed) {
    Map<RowKey, PolicyNode> seats = new LinkedHashMap<>();
    List<String> names = new ArrayList<>();
    Set<String> taken = new HashSet<>(panel.get("seats").keys());
    List<RowKey> rows = rows(entries);
    for (RowKey row : rows) {
      if (entries.ticked(row.field("remove"))) {
        changed.get("seats").remove(row.id());
      } else if (!entries.isBlank(row, "name", "from", "places", ChairInputs.FIELD)) {
        String from = entries.text(row.field("from"));
        boolean unnamed =
            row.isNew() && entries.text(row.field("name")).isEmpty() && !from.isEmpty();
        String name =
            unnamed
                ? Sentence.capitalise(policy.lexicon().displayName(from).orElse(from))
                : entries.name(row.field("name"), "Enter the member’s position", names);
        String seatId = row.isNew() ? PolicyIdGenerator.of(name, taken) : row.id();
        names.add(name);
        taken.add(seatId);
        PolicyNode seat = changed.open("seats").open(seatId).set("name", name);
        applyMember(entries, row, seat);
        seats.put(row, seat);
      }
    }
    if (names.isEmpty() && (id.isEmpty() || !panel.get("seats").keys().isEmpty())) {
      entries.reject(rows.get(0).field("name"), "Enter at least one member");
    }
    return seats;
  }

  private void applyMember(Entries entries, RowKey row, PolicyNode seat) {
    if (entries.changed(row.field("from"))) {
      String from = entries.text(row.field("from"));
      boolean role = root.get("posts").has(from);
      seat.set("agency", role ? "" : from).set("held by", role ? from : "");
    }
    if (entries.changed(row.field("places"))) {
      seat.set(
          "places",
          entries.text(row.field("places")).isEmpty()
              ? ""
              : entries.count(row.field("places"), 99));
    }
    if (entries.changed(row.field("deputy"))) {
      seat.set("deputy", entries.ticked(row.field("deputy")) ? "yes" : "").set("named deputy", "");
    }
    if (entries.changed(row.field("adviser"))) {
      String counted = entries.ticked(row.field("adviser")) ? "no" : "";
      seat.set("votes", counted).set("counts", counted);
    }
  }

  /**
   * Returns a setting's mapping under its existing rule, or under a new one if it was not set.
   *
   * @param sentence writes the rule from the entries
   */
  static PolicyNode setting(
      SourceInputs source,
      Entries entries,
      PolicyDocument document,
      PolicyNode panel,
      String key,
      Function<Entries, String> sentence) {
    PolicyNode setting = panel.open(key);
    if (setting.has("rule")) {
      PolicyDocument.reword(setting, sentence.apply(entries.initial()), sentence.apply(entries));
      source.cite(entries, document, setting, sentence.apply(entries));
    } else {
      source.defineRule(
          entries,
          document,
          setting,
          sentence.apply(entries),
          key.equals("meetings") ? "remind" : "refuse");
    }
    return setting;
  }

  private void applyVoting(Entries entries, PolicyDocument document, PolicyNode changed) {
    String way = entries.required("voting", "Select how it decides");
    if (way.equals(NOT_SET)) {
      changed.set("decides by", NOT_SET);
      return;
    }
    PolicyNode voting =
        setting(
            source,
            entries,
            document,
            changed,
            "decides by",
            from ->
                "How the "
                    + from.text("name")
                    + " decides: "
                    + Sentence.uncapitalise(label(WAYS, from.text("voting")))
                    + ".");
    voting.remove(KeyGroup.VOTING_DETAILS.keys());
    voting.set("way", way.equals(CASTING) ? "majority of those voting" : way);
    if (way.equals(CASTING)) {
      voting.open("casting vote").set("by", "a second vote");
    }
  }

  private void applyFrequency(Entries entries, PolicyDocument document, PolicyNode changed) {
    String frequency = entries.text("frequency");
    if (frequency.isEmpty()) {
      changed.remove("meetings");
      return;
    }
    changed.items("meetings").stream()
        .findFirst()
        .ifPresent(first -> changed.set("meetings", first));
    PolicyNode meetings =
        setting(
            source,
            entries,
            document,
            changed,
            "meetings",
            from ->
                "The "
                    + from.text("name")
                    + " meets "
                    + Sentence.uncapitalise(label(FREQUENCIES, from.text("frequency")))
                    + ".");
    meetings.remove(KeyGroup.MEETING_FREQUENCY.keys());
    if (frequency.startsWith("every ")) {
      meetings.set("every", frequency.substring("every ".length()));
    } else {
      String[] parts = frequency.split(" in ", -1);
      meetings.set("at least", parts[0]).set("in each", parts[1]);
    }
  }
}
