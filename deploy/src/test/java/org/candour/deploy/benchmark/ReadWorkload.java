package org.candour.deploy.benchmark;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.candour.deploy.launch.DemoSignInClient;

/** Reads one URL repeatedly. Nothing changes in between, so the service's caches are warm. */
record ReadWorkload(MeasuredBuild build, MeasuredBuild.User user, String path) implements Workload {
  private static final Duration TURN = Duration.ofSeconds(3);

  static Factory of(DemoSignInClient.Person person, String path) {
    return build -> new ReadWorkload(build, build.signIn(person), path);
  }

  @Override
  public MeasuredBuild.Sample turn(int connections) throws Exception {
    // Unlike wrk, this rejects a redirect to sign-in.
    URI url = user.send(user.request(path)).uri();
    Map.Entry<String, String> header = user.credentials(path);
    return build.measure(
        () ->
            WrkRun.of(url, header.getKey() + ": " + header.getValue(), connections, TURN)
                .requests());
  }
}
