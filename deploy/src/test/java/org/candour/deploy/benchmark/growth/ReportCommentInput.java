package org.candour.deploy.benchmark.growth;

import static org.candour.deploy.benchmark.growth.Row.read;
import static org.candour.deploy.benchmark.growth.Row.write;

import java.util.List;

/**
 * A rapid review report on which a partner has made many comments.
 *
 * @param comments the word that begins each
 */
record ReportCommentInput(Case aCase, User partner, List<String> comments) {
  private static final String COMMENTS = Case.REPORT + "/comments";

  static Scenario<ReportCommentInput> scenario() {
    return Scenario.of(
        20,
        "comments",
        ReportCommentInput::generate,
        List.of(
            read("report's comments, page", in -> in.aCase.page(COMMENTS).holdsWords(in.comments)),
            read("report's comments, API", in -> in.aCase.get(COMMENTS).holdsWords(in.comments)),
            write(
                "comment on a report, API",
                in -> in.comment(in.aCase.partnership().words().unique()))));
  }

  private static ReportCommentInput generate(Partnership partnership, int size) {
    User partner = partnership.police();
    Case aCase = Referral.of(partnership).start();
    aCase.post(COMMENTS, "{'do': 'circulate-draft', 'closes': '%s'}".formatted(partnership.day(7)));
    ReportCommentInput input =
        new ReportCommentInput(aCase, partner, partnership.words().unique(size));
    input.comments.forEach(input::comment);
    return input;
  }

  private void comment(String word) {
    partner
        .post(
            aCase.path(COMMENTS),
            "{'do': 'comment-on-draft', 'version': 1, 'agency': 'tvp', 'text': '%s'}"
                .formatted(aCase.partnership().words().about(word)))
        .holds(word);
  }
}
