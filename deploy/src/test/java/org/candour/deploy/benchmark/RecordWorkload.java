package org.candour.deploy.benchmark;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes a fact by API, one request at a time, and asks for a minimal response. Each turn refers
 * new cases, so that journals are equally long in every turn and build.
 */
record RecordWorkload(MeasuredBuild build, MeasuredBuild.User user, String api)
    implements Workload {
  private static final int CASES = 4;
  private static final long ENTRIES = 50;

  private static final String REFERRAL =
      """
      {"type": "child-rapid-review", "agency": "mkcc", "answers": {"reason": "Taken to hospital."},
       "facts": {"subject": "child", "subject-name": "Alex Example", "born": "2024-03-11",
                 "died": false, "seriously-harmed": true, "abuse": "suspected", "place": "our-area"}}
      """;

  @Override
  public MeasuredBuild.Sample turn(int connections) throws Exception {
    List<String> cases = new ArrayList<>();
    for (int i = 0; i < CASES; i++) {
      cases.add(
          user.send(user.post(api + "/cases", REFERRAL))
              .headers()
              .firstValue("Location")
              .orElseThrow());
    }
    return build.measure(() -> record(cases));
  }

  private long record(List<String> cases) throws IOException, InterruptedException {
    for (int i = 0; i < ENTRIES; i++) {
      String entry = "{\"do\": \"record-facts\", \"facts\": {\"died\": " + (i % 2 == 0) + "}}";
      for (String path : cases) {
        user.send(user.post(path + "/entries", entry).header("Prefer", "return=minimal"));
      }
    }
    return ENTRIES * cases.size();
  }
}
