package org.candour.config.form;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdits;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.tree.PolicyPath;

/** Benchmarks changing one quorum in the largest framework and describing the result. */
public final class PolicyChangeBenchmark {
  private static final int TIMES = 60;

  private PolicyChangeBenchmark() {}

  /** Prints the median and the slowest time, in milliseconds. */
  public static void main(String[] arguments) {
    EditablePolicy policy = EditablePolicyFixtures.of("mk-together");
    ParsedDraft was = ParsedDraft.of(policy.yaml(), UploadContext.unknown());
    String at =
        policy.layout().paths().stream()
            .filter(path -> path.startsWith("bodies.") && path.endsWith(".quorum.each of"))
            .findFirst()
            .orElseThrow();
    long[] edit = new long[TIMES];
    long[] check = new long[TIMES];
    long[] describeTimes = new long[TIMES];
    for (int i = 0; i < TIMES; i++) {
      // A new text each time, so that the edited one is not cached.
      EditablePolicy revision = EditablePolicy.of(policy.yaml() + "# " + i + "\n").orElseThrow();
      long start = System.nanoTime();
      PolicySectionForm form =
          PolicySectionForm.of(revision, PolicyPath.of(at).parent().text(), "quorum");
      Map<String, List<String>> shown = form.currentValues();
      List<String> fewer = shown.get("each-of").subList(1, shown.get("each-of").size());
      String changed =
          YamlEdits.apply(
              revision.yaml(),
              form.edits(
                  name -> name.equals("each-of") ? fewer : shown.getOrDefault(name, List.of())));
      long edited = System.nanoTime();
      ParsedDraft is = ParsedDraft.of(changed, UploadContext.unknown());
      long checked = System.nanoTime();
      int differ =
          PolicyChanges.between(was.policy().orElseThrow(), is.policy().orElseThrow()).all().size();
      long done = System.nanoTime();
      if (differ != 1) {
        throw new IllegalStateException(differ + " sentences differ");
      }
      edit[i] = edited - start;
      check[i] = checked - edited;
      describeTimes[i] = done - checked;
    }
    print("the edit, proved", edit);
    print("read, checked, in sentences", check);
    print("compared", describeTimes);
  }

  private static void print(String what, long[] times) {
    Arrays.sort(times);
    System.out.printf(
        "%s: %.1f ms, slowest %.1f%n", what, times[TIMES / 2] / 1e6, times[TIMES - 1] / 1e6);
  }
}
