package org.candour.application.assurance.learning;

import java.util.List;

/**
 * What was found or recommended before, among what the reader may see. Having none does not show
 * that something is new.
 *
 * @param sameTheme the closest in wording, then the latest, of those that share a theme
 * @param sameThemeTotal how many share a theme
 * @param similarWording the closest in wording of the rest, which only the API gives
 */
public record EarlierLearning(
    List<Match> sameTheme, int sameThemeTotal, List<Match> similarWording) {
  /**
   * An earlier item, with the words that it shares with the new one.
   *
   * @param repeats how many others it stands for, which have the same wording and response
   */
  public record Match(LearningItem item, List<String> words, int repeats) {
    public Match(LearningItem item, List<String> words) {
      this(item, words, 0);
    }
  }
}
