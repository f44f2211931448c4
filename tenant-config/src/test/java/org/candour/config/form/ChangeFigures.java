package org.candour.config.form;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.candour.config.Posted;
import org.candour.config.edit.Edits;
import org.candour.config.plain.PolicyChanges;

/** Benchmarks changing one quorum in the largest framework and describing the result. */
public final class ChangeFigures {
  private static final int TIMES = 60;

  private ChangeFigures() {}

  /** Prints the median and the slowest time, in milliseconds. */
  public static void main(String[] arguments) {
    Manuscript text = EveryPart.of("mk-together");
    ReadDraft was = ReadDraft.of(text.yaml(), Posted.unknown());
    String at =
        text.layout().paths().stream()
            .filter(path -> path.startsWith("bodies.") && path.endsWith(".quorum.each of"))
            .findFirst()
            .orElseThrow();
    long[] edit = new long[TIMES];
    long[] check = new long[TIMES];
    long[] said = new long[TIMES];
    for (int i = 0; i < TIMES; i++) {
      long start = System.nanoTime();
      PartForm form = PartForm.of(text, Manuscript.above(at), "quorum");
      Map<String, List<String>> shown = form.shown();
      List<String> fewer = shown.get("each-of").subList(1, shown.get("each-of").size());
      String changed =
          Edits.on(
              text.yaml(),
              form.edits(
                  name -> name.equals("each-of") ? fewer : shown.getOrDefault(name, List.of())));
      long edited = System.nanoTime();
      ReadDraft is = ReadDraft.of(changed, Posted.unknown());
      long checked = System.nanoTime();
      int differ =
          PolicyChanges.between(was.policy().orElseThrow(), is.policy().orElseThrow()).all().size();
      long done = System.nanoTime();
      if (differ != 1) {
        throw new IllegalStateException(differ + " sentences differ");
      }
      edit[i] = edited - start;
      check[i] = checked - edited;
      said[i] = done - checked;
    }
    print("the edit, proved", edit);
    print("read, checked, in sentences", check);
    print("compared", said);
  }

  private static void print(String what, long[] times) {
    Arrays.sort(times);
    System.out.printf(
        "%s: %.1f ms, slowest %.1f%n", what, times[TIMES / 2] / 1e6, times[TIMES - 1] / 1e6);
  }
}
