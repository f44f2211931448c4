package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;

import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Document;

/** Many partnerships that share a scrutineer, each with 500 imported reviews. */
record ComparisonInput(User scrutineer, List<String> partnerships) {
  private static final int REVIEWS = 500;

  static Scenario<ComparisonInput> scenario() {
    return Scenario.of(
        2,
        "partnerships",
        ComparisonInput::generate,
        List.of(
            read("scrutineer's comparison, page", ComparisonInput::linksToEach),
            read(
                "scrutineer's comparison, API",
                in ->
                    in.scrutineer
                        .getAt("/api/scrutiny/measures")
                        .holdsAtLeast(in.partnerships.size(), in.partnerships))));
  }

  private static ComparisonInput generate(Partnership first, int size) {
    List<Partnership> all = new ArrayList<>(List.of(first));
    while (all.size() < size) {
      Partnership other = new Partnership(first.host(), all.size());
      other.shareScrutineer(first.scrutineer());
      all.add(other);
    }
    all.forEach(partnership -> PastReviews.add(partnership, REVIEWS));
    return new ComparisonInput(
        first.scrutineer(), all.stream().map(each -> each.unit().partnership()).toList());
  }

  private void linksToEach() {
    Document page = scrutineer.pageAt("/scrutiny").html();
    partnerships.forEach(id -> page.expectFirst("main a[href*=" + id + "]"));
  }
}
