package org.candour.web.policy.parts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.form.FormField;
import org.candour.config.form.FormField.Kind;
import org.candour.config.form.PolicyFieldError;
import org.candour.config.form.PolicyFormOption;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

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
public record PolicyFieldView(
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
  private static final Set<String> YES_BY_DEFAULT = Set.of("personal", "counts", "votes");

  /** A group of options. The name is empty if it is the only group. */
  public record GroupView(String name, List<PickView> picks) {}

  /** One option. */
  public record PickView(String id, String value, String label, boolean picked) {}

  /** One variant, with its fields. */
  public record BranchView(PickView pick, List<PolicyFieldView> fields) {}

  /** Builds the field views of one form. */
  record Factory(
      OpenDraft draft,
      String at,
      Map<?, ?> part,
      FormData formData,
      List<PolicyFieldError> errors) {
    List<PolicyFieldView> all(List<FormField> blanks) {
      return blanks.stream()
          .filter(
              formField -> !formField.kind().isOnSeparatePage() && !hasNothingToOffer(formField))
          .map(this::field)
          .toList();
    }

    private boolean hasNothingToOffer(FormField field) {
      return !field.needed()
          && Set.of(Kind.NAME, Kind.NAMES, Kind.STEPS).contains(field.kind())
          && picks(field).isEmpty();
    }

    /** Builds a field that is not defined in the schema. */
    PolicyFieldView customField(
        String name, String look, String label, List<PolicyFormOption> picks) {
      FormField field =
          new FormField(
              name, name, Kind.TEXT, label, "", true, true, List.of(), List.of(), List.of());
      return view(field, look, picks);
    }

    PolicyFieldView field(FormField field) {
      return view(field, widget(field), picks(field));
    }

    private PolicyFieldView view(FormField field, String look, List<PolicyFormOption> picks) {
      List<String> chosen = formData.all(field.name());
      boolean boxes = look.equals("boxes") && picks.size() > MANY;
      List<PolicyFormOption> first =
          boxes ? picks.stream().filter(option -> chosen.contains(option.value())).toList() : picks;
      List<PolicyFormOption> rest =
          boxes ? picks.stream().filter(option -> !first.contains(option)).toList() : List.of();
      return new PolicyFieldView(
          field.name(),
          id(field.name()),
          look,
          field.label(),
          field.example().isEmpty() || field.example().startsWith("{")
              ? ""
              : "For example, " + field.example().replaceAll("^\\[|]$", ""),
          field.needed(),
          formData.text(field.name()),
          formData.text(field.name() + ".unit"),
          Question.Parts.of(field.name(), formData),
          groups(field, first, 0),
          groups(field, rest, first.size()),
          branches(field),
          errors.stream()
              .filter(policyFieldError -> policyFieldError.name().equals(id(field.name())))
              .map(PolicyFieldError::message)
              .findFirst()
              .orElse(""));
    }

    private List<BranchView> branches(FormField field) {
      List<BranchView> all = new ArrayList<>();
      for (FormField.Branch branch : field.branches()) {
        String id = id(field.name()) + (all.isEmpty() ? "" : "-" + (all.size() + 1));
        boolean picked = formData.is(field.name(), branch.key());
        all.add(
            new BranchView(
                new PickView(id, branch.key(), branch.label(), picked), all(branch.blanks())));
      }
      return all;
    }

    /** Returns the options, plus any current value that is not among them. */
    private List<PolicyFormOption> picks(FormField field) {
      List<PolicyFormOption> picks = new ArrayList<>(offered(field));
      for (String chosen : formData.all(field.name())) {
        boolean known = picks.stream().anyMatch(option -> option.value().equals(chosen));
        if (!known && !picks.isEmpty() && !chosen.isBlank()) {
          picks.add(
              0,
              new PolicyFormOption(
                  chosen,
                  chosen.equals("as it is") ? "Keep the current setting" : displayText(chosen),
                  ""));
        }
      }
      return picks;
    }

    private String displayText(String written) {
      return draft.read().text().orElseThrow().lexicon().withDisplayNames(written);
    }

    private List<PolicyFormOption> offered(FormField field) {
      return switch (field.kind()) {
        case NAME, NAMES ->
            draft.read().text().orElseThrow().lexicon().options(field.names(), at, part);
        case STEPS -> draft.read().text().orElseThrow().lexicon().stepsWithAnswers(at, part);
        case WORDS -> displayText(field);
        case WORD -> withNotStated(field, displayText(field));
        case YES_NO ->
            withNotStated(
                field,
                List.of(
                    new PolicyFormOption("yes", "Yes", ""), new PolicyFormOption("no", "No", "")));
        default -> List.of();
      };
    }

    private static List<PolicyFormOption> displayText(FormField field) {
      return field.words().stream()
          .map(word -> new PolicyFormOption(word, capitalise(word), ""))
          .toList();
    }

    /** Adds a "not stated" option to an optional field, so that a choice can be cleared. */
    private static List<PolicyFormOption> withNotStated(
        FormField field, List<PolicyFormOption> picks) {
      return field.needed()
          ? picks
          : Stream.concat(
                  picks.stream(), Stream.of(new PolicyFormOption("", defaultLabel(field), "")))
              .toList();
    }

    private static String defaultLabel(FormField field) {
      if (field.kind() != Kind.YES_NO) {
        return "Not set";
      }
      return field.key().equals("if not known")
          ? "Wait until it is known"
          : "Use the default: " + (YES_BY_DEFAULT.contains(field.key()) ? "yes" : "no");
    }

    private List<GroupView> groups(FormField field, List<PolicyFormOption> picks, int before) {
      Map<String, List<PickView>> groups = new LinkedHashMap<>();
      int n = before;
      for (PolicyFormOption option : picks) {
        String id = id(field.name()) + (n == 0 ? "" : "-" + (n + 1));
        boolean picked =
            option.value().isEmpty()
                ? formData.text(field.name()).isEmpty()
                : formData.all(field.name()).contains(option.value());
        groups
            .computeIfAbsent(option.group(), g -> new ArrayList<>())
            .add(new PickView(id, option.value(), option.label(), picked));
        n++;
      }
      return groups.entrySet().stream()
          .map(e -> new GroupView(groups.size() > 1 ? e.getKey() : "", e.getValue()))
          .toList();
    }

    private static String widget(FormField field) {
      return switch (field.kind()) {
        case LINES, LABELS -> "lines";
        case YES_NO, WORD -> field.words().size() > MANY ? "select" : "radios";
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
    List<BranchView> chosen =
        branches.stream().filter(branchView -> branchView.pick().picked()).toList();
    return chosen.isEmpty() || branches.size() <= FEW ? branches : chosen;
  }

  /** Returns the other variants, which are collapsed. */
  public List<BranchView> otherBranches() {
    List<BranchView> shown = shownBranches();
    return branches.stream().filter(branchView -> !shown.contains(branchView)).toList();
  }

  /** Whether one of the options is the empty value. */
  public boolean hasEmpty() {
    return groups.stream()
        .flatMap(group -> group.picks().stream())
        .anyMatch(pick -> pick.value().isEmpty());
  }

  /** Converts a field name to an HTML id that can be used as a URL fragment. */
  public static String id(String name) {
    return "f-" + name.replace('.', '-');
  }

  static String capitalise(String word) {
    return Optional.of(word)
        .filter(w -> !w.isEmpty())
        .map(w -> w.substring(0, 1).toUpperCase(Locale.UK) + w.substring(1))
        .orElse("");
  }
}
