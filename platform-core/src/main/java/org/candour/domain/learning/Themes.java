package org.candour.domain.learning;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;

/** The themes of a partnership: the default list, as its policy has extended and changed it. */
public final class Themes {
  /** The most themes that one finding, recommendation or publication can have. */
  public static final int MAX_CHOSEN = 10;

  private static final List<Theme> PRACTICE =
      List.of(
          standard("persons-voice", "The person’s voice"),
          standard("assessing-risk", "Assessing risk"),
          standard("recognising-harm", "Recognising harm"),
          standard("professional-curiosity", "Professional curiosity"),
          standard("information-sharing", "Information sharing"),
          standard("coordination", "Coordinating the case"),
          standard("thresholds", "Referrals and thresholds"),
          standard("escalation", "Challenge and escalation"),
          standard("mental-capacity", "Mental capacity and legal knowledge"),
          standard("engagement", "When people do not engage"),
          standard("whole-family", "The whole family and carers"),
          standard("identity", "Identity and racism"),
          standard("transitions", "Moves and transitions"),
          standard("discharge", "Discharge"),
          standard("recording", "Recording"),
          standard("supervision", "Supervision"),
          standard("training", "Training"),
          standard("workload", "Workload"),
          standard("policies", "Policies and procedures"),
          standard("commissioning", "Commissioning"));

  private static final List<Theme> HARM_AND_AGE =
      List.of(
          standard("neglect", "Neglect"),
          standard("self-neglect", "Self-neglect"),
          standard("physical-abuse", "Physical abuse"),
          standard("emotional-abuse", "Emotional or psychological abuse"),
          standard("sexual-abuse", "Sexual abuse"),
          standard("domestic-abuse", "Domestic abuse"),
          standard("financial-abuse", "Financial abuse"),
          standard("organisational-abuse", "Organisational abuse"),
          standard("discriminatory-abuse", "Discriminatory abuse"),
          standard("exploitation", "Exploitation"),
          standard("modern-slavery", "Modern slavery"),
          standard("harm-outside-the-home", "Harm outside the home"),
          standard("babies", "Babies"));

  /** Stored records refer to these ids, so none may be changed or removed. */
  public static final Themes DEFAULT =
      new Themes(Stream.concat(PRACTICE.stream(), HARM_AND_AGE.stream()).toList());

  private final Map<String, Theme> byId = new LinkedHashMap<>();

  private Themes(List<Theme> themes) {
    themes.forEach(theme -> byId.put(theme.id(), theme));
  }

  static boolean isAboutPractice(Theme theme) {
    return PRACTICE.stream().map(Theme::id).anyMatch(theme.comparedAs()::equals)
        && HARM_AND_AGE.stream().map(Theme::id).noneMatch(theme.id()::equals);
  }

  private static Theme standard(String id, String name) {
    return new Theme(id, name, false, false, Optional.empty());
  }

  /**
   * Applies a policy to the default list.
   *
   * @param earlier the themes of earlier versions, oldest first. Any that were dropped are retired
   */
  public static Themes of(List<Theme> earlier, List<Theme> current) {
    return new Themes(
        Stream.of(
                earlier.stream().map(Theme::asRetired),
                DEFAULT.byId.values().stream(),
                current.stream())
            .flatMap(themes -> themes)
            .toList());
  }

  /** Returns every theme, including retired ones, by name. */
  public List<Theme> all() {
    return byId.values().stream()
        .sorted(Comparator.comparing(Theme::name, String.CASE_INSENSITIVE_ORDER))
        .toList();
  }

  /** Returns the themes that can be chosen for something that already has these. */
  public List<Theme> offered(Collection<String> kept) {
    return all().stream().filter(theme -> !theme.retired() || kept.contains(theme.id())).toList();
  }

  public Optional<Theme> find(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  /** Returns a theme, or a retired placeholder if no version of the policy has it. */
  public Theme get(String id) {
    return find(id).orElseGet(() -> standard(id, Sentence.ofId(id)).asRetired());
  }

  public List<String> names(Collection<String> ids) {
    return ids.stream().map(id -> get(id).name()).toList();
  }

  /** Whether one of these themes is the wanted one, or counts as it. */
  public boolean includes(Collection<String> ids, String wanted) {
    return ids.stream()
        .map(this::get)
        .anyMatch(theme -> theme.id().equals(wanted) || theme.comparedAs().equals(wanted));
  }

  /**
   * Returns why these themes cannot be chosen; empty if they can.
   *
   * @param kept the themes that the item already has
   */
  public List<Reason> validate(List<String> chosen, Collection<String> kept) {
    List<Reason> reasons = new ArrayList<>();
    if (chosen.size() > MAX_CHOSEN || Set.copyOf(chosen).size() < chosen.size()) {
      reasons.add(
          Reason.input("themes", "Select no more than " + MAX_CHOSEN + " themes, each once."));
    }
    for (String id : chosen) {
      if (kept.contains(id)) {
        continue;
      }
      if (!byId.containsKey(id)) {
        reasons.add(
            Reason.input("themes", "There is no theme called “" + id + "”.")
                .withRemedy("Select a theme from the list, or add it to the policy."));
      } else if (get(id).retired()) {
        reasons.add(
            Reason.input("themes", "The theme “" + get(id).name() + "” has been retired.")
                .withRemedy("Select another theme."));
      }
    }
    return reasons;
  }
}
