paths:
  /scrutiny:
    get:
      operationId: comparePartnerships
      tags: [scrutiny]
      summary: Compare partnerships using common categories
      description: >
        Covers the partnerships in which the caller is a scrutineer; 404 if there are none. Follows the referrals
        received between two dates, without imported history. Recorded in each partnership's access log.
      parameters:
        - name: from
          in: query
          description: The earliest date of referral. Defaults to a year before the end of the period.
          schema: { type: string, format: date }
        - name: to
          in: query
          description: The latest date of referral. Defaults to today.
          schema: { type: string, format: date }
      responses:
        "200":
          description: One row per partnership and kind of review.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyFigures" }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/scrutiny:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReviews
      tags: [scrutiny]
      summary: List the reviews behind a partnership's statistics
      description: Scrutineers and the business unit only; 404 for others.
      parameters:
        - name: from
          in: query
          description: The earliest date of referral. Defaults to a year before the end of the period.
          schema: { type: string, format: date }
        - name: to
          in: query
          description: The latest date of referral. Defaults to today.
          schema: { type: string, format: date }
      responses:
        "200":
          description: The individual reviews.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyReviews" }
        "400": { $ref: "#/components/responses/BadInput" }
        "429": { $ref: "#/components/responses/TooOften" }
  /scrutiny/measures:
    get:
      operationId: compareMeasures
      tags: [scrutiny]
      summary: Compare every measure across partnerships
      description: "The figures of the comparison page, which agree with each overview. Not found if the period or type is not offered. Recorded in each access log."
      parameters:
        - { name: year, in: query, description: "The first month of the last reporting year, such as `2026-04`: this year (the default) or one of the 5 before it.", schema: { type: string, maxLength: 7 } }
        - { name: years, in: query, description: "From 1 to 3. By default 3, or 1 if `year` is given.", schema: { type: integer } }
        - { name: type, in: query, description: "The type of review, from `types`. By default, `all`.", schema: { type: string } }
      responses:
        "200":
          description: The figures.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyMeasures" }
  /scrutiny/outcomes:
    get:
      operationId: compareOutcomes
      tags: [scrutiny]
      summary: Compare outcomes and timeliness across partnerships
      description: "Follows the referrals received in some calendar years, with imported history. For the figures of the comparison page, use `/scrutiny/measures`. Recorded in each access log."
      parameters:
        - { name: year, in: query, description: "The last year. By default, this one.", schema: { type: integer } }
        - { name: years, in: query, description: "From 1 to 3. By default 3, or 1 if `year` is given.", schema: { type: integer } }
        - { name: type, in: query, description: "The type of review, from `types`.", schema: { type: string } }
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyOutcomes" }
  /scrutiny/outcomes/word:
    get:
      operationId: getOutcomesPaperWord
      tags: [scrutiny]
      summary: Download the comparison as a board paper for Word
      description: "It covers the latest three reporting years."
      parameters:
        - { name: type, in: query, description: "The type of review, from `types`.", schema: { type: string } }
      responses:
        "200":
          description: The file, as a download.
          content:
            application/vnd.openxmlformats-officedocument.wordprocessingml.document:
              schema: { type: string, format: binary }
  /scrutiny/outcomes/pdf:
    get:
      operationId: getOutcomesPaperPdf
      tags: [scrutiny]
      summary: Download the comparison as a board paper in PDF
      description: "It covers the latest three reporting years."
      parameters:
        - { name: type, in: query, description: "The type of review, from `types`.", schema: { type: string } }
      responses:
        "200":
          description: The file, as a download.
          content:
            application/pdf:
              schema: { type: string, format: binary }
  /partnerships/{partnership}/overview:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipOverview
      tags: [matters]
      summary: Get the partnership overview
      description: >
        Numbers are exact only where the caller can open every case counted. Not found for agency contacts and reviewers.
      parameters:
        - { name: year, in: query, description: "The first month of the reporting year, such as `2026-04`. The default is the current year.", schema: { type: string, maxLength: 7 } }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PartnershipOverview" }
  /partnerships/{partnership}/overview/late:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listLateWork
      tags: [matters]
      summary: List what is late or waiting today
      description: >
        Covers every year and stage, by kind and then oldest first. It leaves out any case in which the caller has a
        conflict of interest, or that they are auditing blind. Not found for agency contacts and reviewers.
      responses:
        "200":
          description: The whole list.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/LateList" }
  /partnerships/{partnership}/overview/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipOverviewWord
      tags: [matters]
      summary: Download the overview as a board paper in Word
      parameters:
        - { name: year, in: query, description: "The first month of the reporting year, such as `2026-04`. The default is the last 12 months or, for publication, the current year. An earlier year has only figures.", schema: { type: string, maxLength: 7 } }
        - { name: purpose, in: query, description: "Withholds small numbers and leaves out single reviews.", schema: { type: string, enum: [publication] } }
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/overview/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPartnershipOverviewPdf
      tags: [matters]
      summary: Download the overview as a board paper in PDF
      parameters:
        - { name: year, in: query, description: "The first month of the reporting year, such as `2026-04`. The default is the last 12 months or, for publication, the current year. An earlier year has only figures.", schema: { type: string, maxLength: 7 } }
        - { name: purpose, in: query, description: "Withholds small numbers and leaves out single reviews.", schema: { type: string, enum: [publication] } }
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/overview/paper:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: getBoardPaperWithChairText
      tags: [matters]
      summary: Download the board paper with a text from the chair
      description: >
        For the board's chair and the business unit. The text is not stored, and is refused if the name check matches it.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/BoardPaperEntry" }
            example: { chairText: Two actions are now more than a year late. }
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/overview/reviews:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReviewLog
      tags: [matters]
      summary: List the reviews that were open in a year
      parameters:
        - { name: year, in: query, description: "The first month of the reporting year, such as `2026-04`. The default is the current year.", schema: { type: string, maxLength: 7 } }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewLog" }
  /partnerships/{partnership}/overview/reviews/spreadsheet:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReviewLogSpreadsheet
      tags: [matters]
      summary: Download the review log as a spreadsheet
      parameters:
        - { name: year, in: query, description: "The first month of the reporting year, such as `2026-04`. The default is the current year.", schema: { type: string, maxLength: 7 } }
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/reports:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPeriodReports
      tags: [matters]
      summary: List the annual and highlight reports
      description: >
        To start one, open a matter in its register, with any day of the period as the answer to `period-date`.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeriodReports" }
  /partnerships/{partnership}/reports/{register}/{period}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: "The id of the report's type of matter.", schema: { type: string, maxLength: 80 } }
      - { name: period, in: path, required: true, description: "The first month of the year or quarter, such as `2026-04`.", schema: { type: string, maxLength: 7 } }
    get:
      operationId: getPeriodReport
      tags: [matters]
      summary: Get an annual or highlight report
      description: >
        It is drafted from the records even before it is started. Once it is sent for approval, its tables are frozen.
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeriodReport" }
  /partnerships/{partnership}/reports/{register}/{period}/tables/{table}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: "The id of the report's type of matter.", schema: { type: string, maxLength: 80 } }
      - { name: period, in: path, required: true, description: "The first month of the year or quarter, such as `2026-04`.", schema: { type: string, maxLength: 7 } }
      - { name: table, in: path, required: true, description: "The table's id.", schema: { type: string, maxLength: 200 } }
    get:
      operationId: getPeriodReportTable
      tags: [matters]
      summary: Get a table as the records now stand, with the rows behind it
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeriodReportTable" }
  /partnerships/{partnership}/reports/{register}/{period}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: "The id of the report's type of matter.", schema: { type: string, maxLength: 80 } }
      - { name: period, in: path, required: true, description: "The first month of the year or quarter, such as `2026-04`.", schema: { type: string, maxLength: 7 } }
    post:
      operationId: recordOnPeriodReport
      tags: [matters]
      summary: Write or request a section of a report
      description: >
        `do` selects the operation. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PeriodReportEntry" }
            example: { do: write-section, section: education, text: Two head teachers joined the board. }
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeriodReport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/reports/{register}/{period}/submission:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: "The id of the report's type of matter.", schema: { type: string, maxLength: 80 } }
      - { name: period, in: path, required: true, description: "The first month of the year or quarter, such as `2026-04`.", schema: { type: string, maxLength: 7 } }
    post:
      operationId: sendPeriodReport
      tags: [matters]
      summary: Freeze a report and send it for approval
      description: >
        Attaches its PDF as the next version of its document and completes the step. Approve and publish it under `/cases/{reference}`.
      parameters:
        - $ref: "#/components/parameters/matchReason"
      responses:
        "200":
          description: The result.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeriodReport" }
        "403": { $ref: "#/components/responses/NotYours" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/reports/{register}/{period}/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: "The id of the report's type of matter.", schema: { type: string, maxLength: 80 } }
      - { name: period, in: path, required: true, description: "The first month of the year or quarter, such as `2026-04`.", schema: { type: string, maxLength: 7 } }
    get:
      operationId: getPeriodReportWord
      tags: [matters]
      summary: Download a report in Word, with small counts of people withheld
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/reports/{register}/{period}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: register, in: path, required: true, description: "The id of the report's type of matter.", schema: { type: string, maxLength: 80 } }
      - { name: period, in: path, required: true, description: "The first month of the year or quarter, such as `2026-04`.", schema: { type: string, maxLength: 7 } }
    get:
      operationId: getPeriodReportPdf
      tags: [matters]
      summary: Download a report as a tagged PDF, with small counts of people withheld
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/history:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listHistory
      tags: [cases]
      summary: List imported reviews, latest first
      description: Business unit and scrutineer only.
      parameters:
        - { name: disposal, in: query, description: Only those whose retention period has ended., schema: { type: string, enum: [due] } }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of 50 past reviews.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PastReviews" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/history/import/{contents}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: contents, in: path, required: true, description: "What the file holds. Import the reviews first.", schema: { type: string, enum: [reviews, findings, recommendations, actions] } }
    post:
      operationId: importHistory
      tags: [cases]
      summary: Preview or import history from a spreadsheet or Word table
      description: >-
        Business unit only. Statuses and fill colours are matched for each sheet separately. Without `save`, nothing
        changes. Repeating a request adds nothing, and a changed row corrects what it imported before.
        With the option `track-actions`, open actions become ordinary actions.
        With `propose-actions` as well, those that have not started wait for their case's plan to be agreed.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ImportRequest" }
      responses:
        "200":
          description: What was imported, or would be.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryImport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/history/reviews/{pastReview}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: pastReview, in: path, required: true, description: "The past review's id, from the list.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getPastReview
      tags: [cases]
      summary: Get an imported review
      description: Business unit and scrutineer only.
      responses:
        "200":
          description: The past review.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PastReview" }
  /partnerships/{partnership}/history/reviews/{pastReview}/removal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: pastReview, in: path, required: true, description: "The past review's id, from the list.", schema: { type: string, maxLength: 80 } }
    post:
      operationId: removePastReview
      tags: [cases]
      summary: Delete an imported review, or one of its items
      description: Business unit only. It cannot be undone, and is recorded in the partnership journal.
      parameters:
        - { name: pastItem, in: query, description: "The id of one finding, recommendation or action. Omit it to delete the whole review.", schema: { type: string, maxLength: 80 } }
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PastReviewToRemove" }
      responses:
        "200":
          description: It was deleted.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryRemoval" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/history/actions:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: trackImportedActions
      tags: [cases]
      summary: Make open imported actions ordinary actions
      description: Business unit only. Their owners get tasks, emails and reminders.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ImportedActionsToTrack" }
      responses:
        "200":
          description: Their owners have them.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ImportedActionsTracked" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/history/removal:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: removeAllHistory
      tags: [cases]
      summary: Delete all imported history
      description: Business unit only. It cannot be undone, and is recorded in the partnership journal.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/HistoryToRemove" }
      responses:
        "200":
          description: It was deleted.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/HistoryRemoval" }
        "400": { $ref: "#/components/responses/BadInput" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }

components:
  schemas:
    BoardPaperEntry:
      type: object
      additionalProperties: false
      properties:
        chairText: { type: string, maxLength: 5000 }
        word: { type: boolean, description: Whether to download it in Word instead of as a PDF. }
    ShownNumber:
      x-record: org.candour.api.reporting.comparison.PartnershipComparisonResponse$Shown
      description: "A number. None is withheld, so `fewerThan` is always absent."
    ScrutinyFigures:
      x-record: org.candour.api.reporting.comparison.PartnershipComparisonResponse
    ScrutinyRow:
      x-record: org.candour.api.reporting.comparison.PartnershipComparisonResponse$Row
      properties:
        name: { description: The partnership's name. }
        concept: { description: "The kind of review, as a category common to all partnerships." }
        stages:
          description: "By stage: recommended, endorsed, decided, ended. A stage that no review reached is omitted."
        concerns:
          description: >
            The number of reviews with each concern: late, overdue, inquorate, dissent, overridden, extended,
            unanswered.
    ScrutinyDays:
      x-record: org.candour.api.reporting.comparison.PartnershipComparisonResponse$Days
      description: Calendar days from the referral.
      properties:
        fourInFive: { allOf: [ { $ref: "#/components/schemas/ShownNumber" } ], description: "The number of days within which four in five of those reviews reached the stage." }
    ScrutinyReviews:
      x-record: org.candour.api.reporting.comparison.ReviewStatisticsResponse
    ScrutinyReview:
      x-record: org.candour.api.reporting.comparison.ReviewStatisticsResponse$Review
      properties:
        days:
          description: Calendar days from the referral to each stage it reached.
        decided: { description: "The outcomes of the review's decisions, as common categories." }
        concerns:
          description: The count of each concern in the review. Concerns that do not occur are omitted.
    PastReviews:
      x-record: org.candour.api.reporting.history.PastReviewResponse$ListResponse
    PastReview:
      x-record: org.candour.api.reporting.history.PastReviewResponse
      description: A review imported from the partnership's own records. It is not a case.
      properties:
        reference: { description: "The partnership's own reference." }
        outcome: { description: "The id of the option decided." }
        reported: { description: "When the outcome was sent to whoever must be told." }
        source: { description: "The sheet and row that it came from." }
        keptUntil: { description: "Absent if the policy sets no retention period, or the review is unfinished or a case." }
        state: { enum: [unfinished, plan-only], description: "Absent for a finished review. `plan-only` holds the plan of a case, or of no review." }
        continuedIn: { description: "The reference of the case that is counted in its place." }
    PastItem:
      x-record: org.candour.api.reporting.history.PastReviewResponse$ItemResponse
      description: An imported finding, recommendation or action.
      properties:
        recommendation: { description: "The id of the recommendation that an action answers." }
        agency: { description: "Absent if no one agency owns the action." }
        trackedIn: { description: "The reference of the case or matter that now holds it. The other fields stay as imported." }
        trackedAs: { description: "Its id there." }
        status: { enum: [not-started, in-progress, reported-done, closed, not-recorded] }
        effect: { enum: [improved, unchanged, too-early] }
    ImportedActionsToTrack:
      type: object
      required: [actions]
      additionalProperties: false
      properties:
        actions: { type: array, maxItems: 200, items: { $ref: "#/components/schemas/ImportedActionToTrack" } }
        matchReason: { type: string, maxLength: 20000, description: "Why words that may identify a person can be shared." }
    ImportedActionToTrack:
      type: object
      required: [pastItem]
      additionalProperties: false
      properties:
        pastItem: { type: string, description: "The imported action's id." }
        agency: { type: string, description: "Required if it was imported without one." }
        due: { type: string, format: date, description: "Required if it was imported without one." }
    ImportedActionsTracked:
      x-record: org.candour.api.reporting.history.PastReviewResponse$TrackedResponse
    PastReviewToRemove:
      type: object
      required: [reason]
      additionalProperties: false
      properties:
        reason: { type: string, maxLength: 20000 }
        keepFigures: { type: boolean, description: "Disposes of a whole review that is due for disposal. Its reference and words are erased, and it is still counted." }
    HistoryToRemove:
      type: object
      required: [reviews, reason]
      additionalProperties: false
      properties:
        reviews: { type: integer, minimum: 1, description: "The number of past reviews, as a confirmation." }
        reason: { type: string, maxLength: 20000 }
    HistoryRemoval:
      x-record: org.candour.api.reporting.history.PastReviewResponse$RemovalResponse
      properties:
        reviews: { description: "How many past reviews were deleted or changed." }
    ScrutinyMeasures:
      x-record: org.candour.api.reporting.comparison.MeasuresResponse
    ScrutinyPartnershipMeasures:
      x-record: org.candour.api.reporting.comparison.MeasuresResponse$Compared
      description: "Outcomes, full reviews and exceptions are left out while the caller is auditing blind."
      properties:
        withExceptions: { description: "The counted reviews that the caller may see. A review is listed once for each kind that it has." }
    ScrutinyMeasure:
      x-record: org.candour.api.reporting.comparison.MeasuresResponse$Total
    ScrutinyOutcomes:
      x-record: org.candour.api.reporting.comparison.OutcomesResponse
      description: "Outcomes and timeliness by partnership. A number that a blind audit hides is absent."
      additionalProperties: true
      properties:
        notes: { description: "What the totals leave out or withhold." }
    ScrutinyOutcomeFigures:
      x-record: org.candour.api.reporting.comparison.OutcomesResponse$Figures
      description: "One partnership’s figures, including its imported history."
      additionalProperties: true
      properties:
        exact: { description: "Whether the caller may open every counted review." }
        leavesOut: { description: "Always false: totals include cases that are closed to the caller." }
    ScrutinyShare:
      x-record: org.candour.api.reporting.comparison.OutcomesResponse$Share
      description: "The decisions with one outcome."
      additionalProperties: true
      properties:
        outcome: { description: "What the option counts as. Empty if it is unclassified." }
    ScrutinyTimeliness:
      x-record: org.candour.api.reporting.comparison.OutcomesResponse$Timeliness
      description: "How many met their own due date."
      additionalProperties: true
    ScrutinyLimit:
      x-record: org.candour.application.reporting.comparison.PartnershipFigures$Limit
      description: "The partnership’s own time limit."
      additionalProperties: true
    ScrutinyElapsed:
      x-record: org.candour.api.reporting.comparison.OutcomesResponse$TimeTaken
      description: "Calendar days from the referral."
      additionalProperties: true
    ScrutinyCountedReview:
      x-record: org.candour.api.reporting.comparison.OutcomesResponse$Review
      description: "A counted review that the caller may open."
      additionalProperties: true
      properties:
        taken: { description: "In the units of its limit." }
    PartnershipOverview:
      x-record: org.candour.api.reporting.board.BoardOverviewResponse
      properties:
        coverage: { description: "What the totals cover." }
        measures: { description: "Every measure, with the same count for every caller. Those of full reviews are left out while the caller has a blind sample to reveal." }
    ReviewException:
      x-record: org.candour.api.reporting.board.ExceptionResponse
      description: "Something in a review that the board should know about."
      properties:
        kind: { description: "`limit-missed`, `limit-extended`, `return-late`, `departure` or `disagreement`. More may be added." }
        arose: { description: "The day on which it counts." }
        settled: { description: "Absent while work or an answer is owed." }
    ExceptionDates:
      x-record: org.candour.api.reporting.board.ExceptionResponse$Dates
      properties:
        lateBy: { description: "Such as `6 working days`. Absent unless it was done late." }
    ReviewWithExceptions:
      x-record: org.candour.api.reporting.board.ExceptionResponse$Review
    NewExceptions:
      x-record: org.candour.api.reporting.board.ExceptionResponse$New
      description: "The ten newest reviews whose exceptions were settled since the board met. Absent while the caller is auditing blind."
      properties:
        since: { description: "Absent if the board has not met." }
        more: { description: "Whether older ones were left out." }
    ExceptionCounts:
      x-record: org.candour.api.reporting.board.ExceptionResponse$Counts
      description: "The exceptions that arose in the period. Absent while the caller is auditing blind."
    ExceptionKindCount:
      x-record: org.candour.api.reporting.board.ExceptionResponse$Kind
      description: "The numbers are absent if the kind was not measured."
      properties:
        reviews: { description: "How many reviews had it." }
        measured: { description: "How many reviews could have shown it." }
    AgencyReturnCount:
      x-record: org.candour.api.reporting.board.ExceptionResponse$Agency
    LateList:
      x-record: org.candour.api.reporting.board.LateListResponse
      properties:
        droppedSince: { description: "The board's last meeting at which attendance was recorded. Without one, every dropped action is listed." }
    LateItem:
      x-record: org.candour.api.reporting.board.LateListResponse$ItemResponse
      properties:
        kind: { description: "`referral`, `review`, `action`, `recurring-task` or `business`. More may be added." }
        source: { description: "The review's published title, or else its reference." }
        title: { description: "Left out for an action that the caller cannot open. Only those who can open a record get its reason." }
        due: { description: "The date that is now planned. Work that missed an earlier date stays overdue." }
        note: { description: "What holds a review up, as the board paper says it. Only those who can open its case are told of a pause or a resubmission." }
        status: { description: "`overdue`, `delayed`, `past-target`, `waiting`, `challenged`, `awaiting-sign-off`, `postponed` or `dropped`. More may be added." }
    OverviewMeasure:
      x-record: org.candour.api.reporting.board.BoardOverviewResponse$MeasureResponse
      properties:
        code: { description: "Such as `actions-overdue`. More may be added." }
    OverviewItem:
      x-record: org.candour.api.reporting.board.BoardOverviewResponse$ItemResponse
    OverviewChart:
      x-record: org.candour.api.reporting.board.BoardOverviewResponse$ChartResponse
      properties:
        rows: { description: "A number that describes people may be replaced by “fewer than 5”." }
    ReviewLog:
      x-record: org.candour.api.reporting.board.ReviewLogResponse
    ReviewLogEntry:
      x-record: org.candour.api.reporting.board.ReviewLogResponse$EntryResponse
      properties:
        onTime: { description: "Whether it met its first time limit. After a late referral, that is the national Panel's earlier date." }
        signedOffAgain: { description: "When its report was last signed off, if it was corrected after `signedOff`." }
        withdrawn: { description: "When its report was withdrawn, unless it has been published again." }
    PeriodReports:
      x-record: org.candour.api.reporting.periodreports.PeriodReportsResponse
    PeriodReportSummary:
      x-record: org.candour.api.reporting.periodreports.PeriodReportsResponse$SummaryResponse
      properties:
        withdrawn: { description: "Whether it was taken down after publication. Its `state` is still approved." }
    PeriodReport:
      x-record: org.candour.api.reporting.periodreports.PeriodReportResponse
      properties:
        withdrawn: { description: "Whether it was taken down after publication. Its `state` is still approved." }
        reference: { description: "That of its matter, once it is started." }
        brief: { description: "The opening summary. Its headline is the lead, and each line is a key figure." }
        differences: { description: "How the records have come to differ from the frozen tables." }
    PeriodReportSection:
      x-record: org.candour.api.reporting.periodreports.PeriodReportResponse$SectionResponse
      properties:
        gaps: { description: "What it cannot yet evidence." }
        markdown: { description: "The same text with its structure. Send it back with `format: markdown`." }
    PeriodReportTable:
      x-record: org.candour.api.reporting.periodreports.PeriodReportResponse$TableResponse
      properties:
        headline: { description: "The sentence that states its finding." }
    PeriodReportLine:
      x-record: org.candour.api.reporting.periodreports.PeriodReportResponse$LineResponse
      properties:
        sources: { description: "The rows behind it that the caller can open. Empty in a frozen table." }
    PeriodReportSource:
      x-record: org.candour.api.reporting.periodreports.PeriodReportResponse$SourceResponse
    PeriodReportEntry:
      oneOf:
        - $ref: "#/components/schemas/WriteReportSection"
        - $ref: "#/components/schemas/RequestReportSection"
      discriminator:
        propertyName: do
        mapping:
          write-section: "#/components/schemas/WriteReportSection"
          request-section: "#/components/schemas/RequestReportSection"
    WriteReportSection:
      type: object
      description: Replaces the text of a section.
      required: [do, section]
      additionalProperties: false
      properties:
        do: { type: string, enum: [write-section] }
        format: { type: string, enum: [plain, markdown], description: "Of `text`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only." }
        section: { type: string, maxLength: 200 }
        text: { type: string, maxLength: 20000, description: "The complete text. Omit to clear it." }
        revision: { type: integer, format: int64, minimum: 1, description: "The `revision` last read, if any. If a colleague has saved the section since, the response is 412." }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    RequestReportSection:
      type: object
      description: Asks a person to write a section, in place of anyone asked before.
      required: [do, section, author, due]
      additionalProperties: false
      properties:
        do: { type: string, enum: [request-section] }
        section: { type: string, maxLength: 200 }
        author: { type: string, minLength: 1, maxLength: 80 }
        due: { type: string, format: date }
