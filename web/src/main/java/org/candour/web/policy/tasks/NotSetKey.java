package org.candour.web.policy.tasks;

import java.util.Map;
import org.candour.application.policy.SetupTaskState;
import org.candour.config.prose.PolicyChapter;
import org.candour.config.prose.PolicyStatement;
import org.candour.proof.ByteString;

/**
 * The stored key of a setting that a partnership has chosen to leave unset. It is a hash of the
 * wording of the first release, which is frozen here so that rewording a page does not raise the
 * question again. Users never see these texts; do not change them.
 */
final class NotSetKey {
  /** The topic is empty where it is a name from the framework. */
  private record Wording(String topic, String text) {}

  private static final Map<String, Wording> BY_SETTING =
      Map.of(
          "chair",
          new Wording(
              "Who chairs", "Who chairs is not set by this framework. Anybody who is there may."),
          "quorum",
          new Wording("Quorum", "Quorum is not set by this framework."),
          "decides by",
          new Wording("How it decides", "How this body decides is not set by this framework."),
          "tests",
          new Wording("Tests", "No test of its own is set by this framework."),
          "silence means",
          new Wording(
              "No answer",
              "What silence means is not set by this framework. The answer is waited for."),
          "if they disagree",
          new Wording(
              "If they disagree", "Where a disagreement goes is not set by this framework."),
          "seen by",
          new Wording(
              "",
              "Who may see it is not set by this framework, so it is only for those who carry out"
                  + " the review."));

  private NotSetKey() {}

  static ByteString of(PolicyChapter chapter, PolicyStatement statement) {
    String path = statement.at();
    Wording wording =
        BY_SETTING.getOrDefault(
            path.substring(path.lastIndexOf('.') + 1), new Wording("", statement.message()));
    boolean named = wording.topic().isEmpty() || path.matches("bodies\\.[^.]+\\.business\\..*");
    return SetupTaskState.sentenceHash(
        title(chapter) + ": " + (named ? statement.topic() : wording.topic()), wording.text());
  }

  private static String title(PolicyChapter chapter) {
    if (chapter.at().startsWith("case duties.")) {
      return "Duty of the case: " + chapter.shortTitle();
    }
    return chapter.at().equals("papers") ? "Papers, and who may see them" : chapter.title();
  }
}
