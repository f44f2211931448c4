package org.candour.deploy.benchmark;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.candour.deploy.launch.DemoSignInClient;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;

/**
 * Renames an agency in the open policy draft, as its form does. Every name is new, so the saved
 * text has never been parsed. Loading the form is not measured.
 */
final class PolicySaveWorkload implements Workload {
  /** One garbage collection costs about as much as a save, so a turn must span several. */
  private static final int SAVES = 40;

  private static final int WARM_UP_SAVES = 3;
  private static final String NAME = "Milton Keynes University Hospital";

  private final MeasuredBuild build;
  private final PageClient pages;
  private final String formUrl;
  private String name = NAME;
  private int saves;

  PolicySaveWorkload(MeasuredBuild build, DemoSignInClient.Person manager)
      throws IOException, InterruptedException {
    MeasuredBuild.User user = build.signIn(manager);
    String drafts = "/api/partnerships/" + manager.partnership() + "/drafts";
    if (!user.send(user.request(drafts)).body().contains("\"open\"")) {
      user.send(user.post(drafts, "{}"));
    }
    this.build = build;
    this.pages = user.pages();
    this.formUrl = "/p/" + manager.partnership() + "/policy/draft/part/agencies.mkuh";
  }

  @Override
  public MeasuredBuild.Sample turn(int connections) throws Exception {
    return save(SAVES);
  }

  @Override
  public void warmUp() throws Exception {
    save(WARM_UP_SAVES);
  }

  private MeasuredBuild.Sample save(int times) throws Exception {
    MeasuredBuild.Sample total = save();
    for (int i = 1; i < times; i++) {
      total = total.plus(save());
    }
    return total;
  }

  private MeasuredBuild.Sample save() throws Exception {
    FormElement form = Jsoup.parse(pages.page(formUrl)).expectForm("form[action*=/draft/part/]");
    // Finding the field by its value checks that the last name was saved.
    Element field = form.expectFirst("input[type=text][value='" + name + "']");
    name = NAME + " " + ++saves;
    field.val(name);
    Map<String, String> fields = new HashMap<>();
    form.formData().forEach(pair -> fields.put(pair.key(), pair.value()));
    fields.remove("csrf");
    return build.measure(
        () -> {
          pages.send(form.attr("action"), fields);
          return 1L;
        });
  }
}
