package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.form.Blank;
import org.candour.config.form.Blank.Kind;
import org.candour.config.form.Pick;
import org.candour.config.form.Wrong;
import org.candour.web.form.Question;
import org.candour.web.form.Submitted;

/**
 * View model of one field in a policy section's form.
 *
 * @param id the HTML id of its first control
 * @param look the widget: text, lines, radios, boxes, select, day, amount or which
 * @param value its value; a date uses {@code day} instead
 * @param groups the visible options, which include the selected ones
 * @param others the collapsed options
 * @param branches the variants, each with its own fields
 */
public record FieldView(
    String name,
    String id,
    String look,
    String label,
    String hint,
    boolean required,
    String value,
    String unit,
    Question.Parts day,
    List<GroupView> groups,
    List<GroupView> others,
    List<BranchView> branches,
    String error) {
  private static final int MANY = 8;
  private static final int FEW = 3;

  /** A group of options. The name is empty if it is the only group. */
  public record GroupView(String name, List<PickView> picks) {}

  /** One option. */
  public record PickView(String id, String value, String label, boolean picked) {}

  /** One variant, with its fields. */
  public record BranchView(PickView pick, List<FieldView> fields) {}

  /** Builds the field views of one form. */
  record Maker(OpenDraft draft, String at, Map<?, ?> part, Submitted said, List<Wrong> wrong) {
    List<FieldView> all(List<Blank> blanks) {
      return blanks.stream().filter(one -> !one.kind().apart()).map(this::field).toList();
    }

    /** Builds a field that is not defined in the schema. */
    FieldView given(String name, String look, String label, List<Pick> picks) {
      Blank blank =
          new Blank(name, name, Kind.TEXT, label, "", true, true, List.of(), List.of(), List.of());
      return view(blank, look, picks);
    }

    FieldView field(Blank blank) {
      return view(blank, look(blank), picks(blank));
    }

    private FieldView view(Blank blank, String look, List<Pick> picks) {
      List<String> chosen = said.all(blank.name());
      boolean boxes = look.equals("boxes") && picks.size() > MANY;
      List<Pick> first =
          boxes ? picks.stream().filter(pick -> chosen.contains(pick.value())).toList() : picks;
      List<Pick> rest =
          boxes ? picks.stream().filter(pick -> !first.contains(pick)).toList() : List.of();
      return new FieldView(
          blank.name(),
          id(blank.name()),
          look,
          blank.label(),
          blank.example().isEmpty() || blank.example().startsWith("{")
              ? ""
              : "For example, " + blank.example().replaceAll("^\\[|]$", ""),
          blank.needed(),
          said.text(blank.name()),
          said.text(blank.name() + ".unit"),
          Question.Parts.of(blank.name(), said),
          groups(blank, first, 0),
          groups(blank, rest, first.size()),
          branches(blank),
          wrong.stream()
              .filter(one -> one.name().equals(id(blank.name())))
              .map(Wrong::says)
              .findFirst()
              .orElse(""));
    }

    private List<BranchView> branches(Blank blank) {
      List<BranchView> all = new ArrayList<>();
      for (Blank.Branch branch : blank.branches()) {
        String id = id(blank.name()) + (all.isEmpty() ? "" : "-" + (all.size() + 1));
        boolean picked = said.is(blank.name(), branch.key());
        all.add(
            new BranchView(
                new PickView(id, branch.key(), branch.label(), picked), all(branch.blanks())));
      }
      return all;
    }

    /** Returns the options, plus any current value that is not among them. */
    private List<Pick> picks(Blank blank) {
      List<Pick> picks = new ArrayList<>(offered(blank));
      for (String chosen : said.all(blank.name())) {
        boolean known = picks.stream().anyMatch(pick -> pick.value().equals(chosen));
        if (!known && !picks.isEmpty() && !chosen.isBlank()) {
          picks.add(
              0,
              new Pick(
                  chosen, chosen.equals("as it is") ? "As it is written now" : words(chosen), ""));
        }
      }
      return picks;
    }

    private String words(String written) {
      return draft.read().text().orElseThrow().lexicon().words(written);
    }

    private List<Pick> offered(Blank blank) {
      return switch (blank.kind()) {
        case NAME, NAMES ->
            draft.read().text().orElseThrow().lexicon().picks(blank.names(), at, part);
        case STEPS -> draft.read().text().orElseThrow().lexicon().stepsWithAnswers(at, part);
        case WORDS -> words(blank);
        case WORD -> orNot(blank, words(blank));
        case YES_NO -> orNot(blank, List.of(new Pick("yes", "Yes", ""), new Pick("no", "No", "")));
        default -> List.of();
      };
    }

    private static List<Pick> words(Blank blank) {
      return blank.words().stream().map(word -> new Pick(word, start(word), "")).toList();
    }

    /** Adds a "not stated" option to an optional field, so that a choice can be cleared. */
    private static List<Pick> orNot(Blank blank, List<Pick> picks) {
      return blank.needed()
          ? picks
          : Stream.concat(picks.stream(), Stream.of(new Pick("", "Your documents do not say", "")))
              .toList();
    }

    private List<GroupView> groups(Blank blank, List<Pick> picks, int before) {
      Map<String, List<PickView>> groups = new LinkedHashMap<>();
      int n = before;
      for (Pick pick : picks) {
        String id = id(blank.name()) + (n == 0 ? "" : "-" + (n + 1));
        boolean picked =
            pick.value().isEmpty()
                ? said.text(blank.name()).isEmpty()
                : said.all(blank.name()).contains(pick.value());
        groups
            .computeIfAbsent(pick.group(), g -> new ArrayList<>())
            .add(new PickView(id, pick.value(), pick.label(), picked));
        n++;
      }
      return groups.entrySet().stream()
          .map(e -> new GroupView(groups.size() > 1 ? e.getKey() : "", e.getValue()))
          .toList();
    }

    private static String look(Blank blank) {
      return switch (blank.kind()) {
        case LINES, LABELS -> "lines";
        case YES_NO, WORD -> blank.words().size() > MANY ? "select" : "radios";
        case WORDS, NAMES, STEPS -> "boxes";
        case NAME -> "select";
        case DAY -> "day";
        case AMOUNT -> "amount";
        case WHICH -> "which";
        default -> "text";
      };
    }
  }

  /** Returns the selected variant, or all of them if there are few or none is selected. */
  public List<BranchView> shownBranches() {
    List<BranchView> chosen = branches.stream().filter(one -> one.pick().picked()).toList();
    return chosen.isEmpty() || branches.size() <= FEW ? branches : chosen;
  }

  /** Returns the other variants, which are collapsed. */
  public List<BranchView> otherBranches() {
    List<BranchView> shown = shownBranches();
    return branches.stream().filter(one -> !shown.contains(one)).toList();
  }

  /** Whether one of the options is the empty value. */
  public boolean hasEmpty() {
    return groups.stream()
        .flatMap(group -> group.picks().stream())
        .anyMatch(pick -> pick.value().isEmpty());
  }

  /** Converts a field name to an HTML id that can be used as a URL fragment. */
  static String id(String name) {
    return "f-" + name.replace('.', '-');
  }

  static String start(String word) {
    return Optional.of(word)
        .filter(w -> !w.isEmpty())
        .map(w -> w.substring(0, 1).toUpperCase(Locale.UK) + w.substring(1))
        .orElse("");
  }
}
