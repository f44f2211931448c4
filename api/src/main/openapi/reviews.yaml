paths:
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getReviewReport
      tags: [cases]
      summary: Get the report that a review sends to the national Panel
      description: >
        Drafted from the record under the headings that the framework sets. Once submitted, it shows the record as it
        was then. Not found if the review has no report, or the caller cannot read everything that it quotes.
      responses:
        "200":
          description: The report.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewReport" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/comments:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getReviewReportComments
      tags: [cases]
      summary: Get the comments on a review's report, and the copy that was sent
      description: >
        For those who can read the report. Later edits do not change a copy, but an erasure or a restriction does.
      parameters:
        - { name: version, in: query, description: "The copy to return. Defaults to the latest.", schema: { type: integer, minimum: 1 } }
      responses:
        "200":
          description: The comments and the copy.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewReportComments" }
        "400": { $ref: "#/components/responses/BadInput" }
    post:
      operationId: commentOnReviewReport
      tags: [cases]
      summary: Send a review's report for comment, comment on it or answer a comment
      description: >
        The business unit sends a copy to those in the deciding group who can read the report. Sign-off does not wait for
        their comments, and closes the round.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReviewReportCommentEntry" }
            example: { do: circulate-draft, closes: "2026-02-02" }
      responses:
        "200":
          description: The comments and the latest copy.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewReportComments" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    post:
      operationId: recordOnReviewReport
      tags: [cases]
      summary: Edit, submit, sign off or return a review's report
      description: >
        `do` selects the operation. The business unit and the chair can edit. A change after sign-off needs a new
        sign-off. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReviewReportEntry" }
            example: { do: save-section, section: analysis, text: Agencies did not share what they knew. }
      responses:
        "200":
          description: The updated report.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewReport" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getReviewReportWord
      tags: [cases]
      summary: Download a review's report as a Word document
      description: >
        Marked as a draft until it is signed off. The covering letter is `letters/national`.
      parameters:
        - { name: version, in: query, description: "One of the report's `signedVersions`, as it was signed off. Defaults to the report as it is now.", schema: { type: integer, minimum: 1 } }
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/report/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getReviewReportPdf
      tags: [cases]
      summary: Download a review's report as a tagged PDF
      parameters:
        - { name: version, in: query, description: "One of the report's `signedVersions`, as it was signed off. Defaults to the report as it is now.", schema: { type: integer, minimum: 1 } }
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/documents:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: listReviewDocuments
      tags: [cases]
      summary: List a review's documents, with their versions and comments
      description: >
        To add a version, attach a file to the case with `review`, `step` and `document`. Download one by its `file`.
      responses:
        "200":
          description: The documents that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewDocuments" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/documents/{document}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The review's id, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: document, in: path, required: true, description: "The document's id.", schema: { type: string, maxLength: 80 } }
    post:
      operationId: recordOnReviewDocument
      tags: [cases]
      summary: Send a draft for comment, comment on it or answer a comment
      description: >
        `do` selects the operation. A late comment, or one on a replaced version, is kept and marked. Maximum body
        size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReviewDocumentEntry" }
            example: { do: comment-on-draft, version: 1, where: Paragraph 4.2, text: The visit was on 3 March. }
      responses:
        "200":
          description: The review's documents.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReviewDocuments" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/comment-tasks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCommentTasks
      tags: [cases]
      summary: List the drafts that the caller has to comment on, or answer comments on
      responses:
        "200":
          description: The tasks, oldest case first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CommentTasks" }
  /partnerships/{partnership}/document-templates:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDocumentTemplates
      tags: [cases]
      summary: List the blank forms that the policy supplies
      responses:
        "200":
          description: The templates, by type of review.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/DocumentTemplates" }
  /partnerships/{partnership}/document-templates/{type}/{form}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: type, in: path, required: true, description: "The id of the type of review.", schema: { type: string, maxLength: 80 } }
      - { name: form, in: path, required: true, description: "The template's `form`, from the list.", schema: { type: string, maxLength: 100 } }
    get:
      operationId: getDocumentTemplate
      tags: [cases]
      summary: Download a blank form as a Word document
      responses:
        "200":
          description: The file, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/report-tasks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReportTasks
      tags: [cases]
      summary: List the reports that the caller has to sign off or change
      responses:
        "200":
          description: The tasks, oldest case first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReportTasks" }
  /partnerships/{partnership}/cases/{reference}/publication:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getPublication
      tags: [cases]
      summary: Get what a case publishes, with its checklist and the search for personal details
      description: For full readers of a review that has reached the stage before publication.
      responses:
        "200":
          description: The releases of the case.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Publication" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/cases/{reference}/publication/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnPublication
      tags: [cases]
      summary: Prepare, confirm, publish or withdraw a release
      description: >
        `do` selects the operation. A release is prepared, sent to a second person, confirmed by them and then published,
        which completes its step. The response omits `search`. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PublicationEntry" }
            example: { do: withdraw-release, review: review-1, step: publication, urgent: true, reason: A page names a school. }
      responses:
        "200":
          description: The releases of the case.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Publication" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/public-page:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPublicPage
      tags: [partnerships]
      summary: Get whether the public page is on, and every release
      description: Business unit only. The page itself is at `/public/{partnership}`, outside this API, with an Atom feed at `/feed`.
      responses:
        "200":
          description: The setting and the releases.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicPage" }
    post:
      operationId: setPublicPage
      tags: [partnerships]
      summary: Turn the public page on or off
      description: Business unit only. A sandbox cannot turn it on.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PublicPageEntry" }
            example: { turn: "on" }
      responses:
        "200":
          description: The setting and the releases.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PublicPage" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/letterhead:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getLetterhead
      tags: [partnerships]
      summary: Get the contact details and logo that are printed on letters and reports
      responses:
        "200":
          description: The letterhead.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Letterhead" }
    post:
      operationId: saveLetterhead
      tags: [partnerships]
      summary: Replace the letterhead
      description: >
        Business unit only. Maximum body size: 1.5 MB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LetterheadEntry" }
            example: { address: "Civic Centre\nAldermere AL1 1AA", telephone: 01632 960 001 }
      responses:
        "200":
          description: The saved letterhead.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Letterhead" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
  /partnerships/{partnership}/your-reviews:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMyReviews
      tags: [cases]
      summary: List the reviews to which the caller is appointed
      description: >
        A reviewer's home page. It is empty for anyone else.
      responses:
        "200":
          description: The reviews, newest case first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AssignedReviews" }
  /partnerships/{partnership}/cases/{reference}/commission:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCommission
      tags: [cases]
      summary: Get the candidates, reviewers, costs and written requests of a case
      description: >
        Lists the reviews that have or now need a reviewer. A reviewer is given no candidates, reasons or costs.
      responses:
        "200":
          description: The reviews.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Commission" }
    post:
      operationId: recordCommissionEntry
      tags: [cases]
      summary: Record a candidate, an appointment, a cost or a written request
      description: >
        Each is a journal entry. To withdraw a candidate, a cost or a message, send `correct` to the case with its
        `place`. Maximum body size: 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CommissionEntry" }
            example: { do: record-cost, review: review-1, kind: budget, amount: "8000" }
      responses:
        "200":
          description: The updated reviews.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Commission" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/actions:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listActions
      tags: [cases]
      summary: List actions from reviews across all cases, soonest first
      description: Includes actions in cases that the caller can access, and actions assigned to the caller. Recorded in the access log of each case included.
      parameters:
        - { name: agency, in: query, description: Filter by responsible agency., schema: { type: string, maxLength: 200 } }
        - { name: type, in: query, description: Filter by review type., schema: { type: string, maxLength: 200 } }
        - { name: which, in: query, description: Filter by status., schema: { type: string, enum: [open, overdue, waiting, closed, all], default: open } }
        - { name: imported, in: query, description: "Also list imported actions that have not become ordinary ones, for the business unit and the scrutineer.", schema: { type: boolean, default: false } }
        - { name: text, in: query, description: Filter by text., schema: { type: string, maxLength: 200 } }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of actions.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Actions" }
        "400": { $ref: "#/components/responses/BadInput" }
  /partnerships/{partnership}/cases/{reference}/actions/{action}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: action, in: path, required: true, description: "The action's id within the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getAction
      tags: [cases]
      summary: Get an action, as its owner or a user with access to its case
      responses:
        "200":
          description: The current state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Action" }
    post:
      operationId: reportAction
      tags: [cases]
      summary: Report progress on an action
      description: "For the action's owner or the business unit. Maximum body size: 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ActionReport" }
            example: { progress: done, text: All night staff were trained. }
      responses:
        "200":
          description: The updated state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Action" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/actions/{action}/more-time:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: action, in: path, required: true, description: "The action's id within the case.", schema: { type: string, maxLength: 80 } }
    post:
      operationId: requestActionTime
      tags: [cases]
      summary: Ask for more time for an action
      description: >
        For the action's owner. The due date stays until the business unit records `change-action`. It declines with
        `decline-action-time`. Maximum body size: 128 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ActionTimeRequest" }
            example: { until: "2027-11-30", reason: The trainer is away until October. }
      responses:
        "200":
          description: The updated state.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Action" }
        "400": { $ref: "#/components/responses/BadInput" }
        "403": { $ref: "#/components/responses/NotYours" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
  /partnerships/{partnership}/cases/{reference}/recommendations:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getRecommendations
      tags: [cases]
      summary: List a case's recommendations
      description: >
        To respond to one, record the entry `answer-recommendation`.
      responses:
        "200":
          description: What the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseRecommendations" }
  /partnerships/{partnership}/cases/{reference}/contacts:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getContacts
      tags: [cases]
      summary: Get contact with the family and practitioners
      description: >
        Not found for anyone but the business unit, the family contact and the reviewer. To change it, record an entry
        such as `change-contact-details`, `record-contact` or `make-promise`.
      responses:
        "200":
          description: What the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseContacts" }
  /partnerships/{partnership}/cases/{reference}/proceedings:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listProceedings
      tags: [cases]
      summary: List the answers about parallel proceedings
      description: For full readers. To add one, record `update-proceedings`.
      responses:
        "200":
          description: Each answer with its source and date, newest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseProceedings" }
  /partnerships/{partnership}/cases/{reference}/contacts/{member}/letters/{letter}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: member, in: path, required: true, schema: { type: string }, description: "The id of a relative or practitioner, or `subject`." }
      - { name: letter, in: path, required: true, schema: { type: string, enum: [invitation, delay, report, publication] }, description: "One of the person's `letters`." }
    get:
      operationId: getContactLetter
      tags: [cases]
      summary: Download a letter to a family member or practitioner
      description: The letter is a draft for its sender to edit. Candour does not send or store it. It is not found for a suspect, or for the family while contact is paused.
      parameters:
        - { name: format, in: query, schema: { type: string, enum: [word, pdf] }, description: The default is Word. }
      responses:
        "200":
          description: The letter, as a download.
          content:
            "*/*":
              schema: { type: string, format: binary }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/public-search:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: searchPublicMeeting
      tags: [meetings]
      summary: Search a meeting's public text and papers for details of cases
      description: For the business unit. It looks for the cases that have been on the body's agendas.
      responses:
        "200":
          description: What was found, and what could not be read.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/MeetingSearch" }

components:
  schemas:
    ActionTimeRequest:
      description: Asks for a later due date.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [until, reason]
          properties:
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000 }
    ActionReport:
      description: Reports progress on an action.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [progress, text]
          properties:
            progress: { type: string, enum: [committed, under-way, done, cannot], description: "`committed` accepts the action without changing its state." }
            text: { type: string, maxLength: 20000, description: "What was done and what has changed as a result." }
    Actions:
      x-record: org.candour.api.reviews.actions.ActionsResponse
      properties:
        imported: { description: "The imported actions on this page, if there are any. They count in `total`." }
    ImportedAction:
      x-record: org.candour.api.reviews.actions.ActionsResponse$ImportedResponse
    Action:
      x-record: org.candour.api.reviews.actions.ActionResponse
      properties:
        action: { description: The action's id within the case. }
        what: { description: "What must be done, in the same format as a case's facts." }
        recommendation: { description: "The recommendation that the action addresses, if the caller can access the case." }
        person: { description: "The responsible person at the agency. If absent, the agency decides." }
        agency: { description: "Empty if an imported plan gave no single agency. `agencyName` then has the plan's words." }
        by: { description: The last day that is now planned. }
        firstDue: { description: The last day that was first agreed. }
        overdueAfter: { description: "The first due date that was missed, or else `by`. After it, an action that is `agreed`, `under-way` or `cannot` is overdue." }
        moreTimeUntil: { description: "The date that its owner has asked for, until the business unit answers." }
        movedBecause: { description: "Why `by` was last changed, in the same format as a case's facts." }
        state: { description: "`done` and `cannot` await sign-off by the business unit." }
        reports: { description: Whether the caller may report progress. }
        evidence: { description: "The names of the files attached to the action, in the same way as to a step of its review." }
        measure: { description: "In the same format as a case's facts." }
        type: { description: "One of the review's `action types`, if it has any." }
        committed: { description: Whether its present owner has accepted it or reported on it. }
        awaitsCheck: { description: Whether the action is completed and its impact has yet to be checked. }
        checkMethod: { description: "In the same format as a case's facts." }
    ImpactCheck:
      x-record: org.candour.api.reviews.actions.ActionResponse$ImpactCheckResponse
      properties:
        place: { description: The sequence number of its journal entry. }
        when: { type: string }
        evidence: { description: "In the same format as a case's facts." }
    CaseRecommendations:
      x-record: org.candour.api.reviews.actions.RecommendationsResponse
      properties:
        proposals: { description: "The recommendations and actions that are proposed and not yet agreed. Absent if there are none." }
    PlanProposal:
      x-record: org.candour.api.reviews.actions.RecommendationsResponse$ProposalResponse
      properties:
        text: { description: "In the same format as a case's facts." }
        how: { description: "How practice should change, in the same format as a case's facts." }
        supersedes: { description: The adopted recommendation that it will replace. }
        recommendation: { description: "The recommendation or proposal that an action addresses." }
        agency: { description: "Present only for an action, as `by` is." }
        measure: { description: "In the same format as a case's facts." }
    CaseRecommendation:
      x-record: org.candour.api.reviews.actions.RecommendationsResponse$RecommendationResponse
      properties:
        text: { description: "In the same format as a case's facts." }
        answered: { description: "Whether it has an action, or a reason for having none." }
        reason: { description: "In the same format as a case's facts." }
        how: { description: "How practice should change, in the same format as a case's facts." }
    CaseContacts:
      x-record: org.candour.api.reviews.contacts.ContactsResponse
      properties:
        lead: { description: The person who leads contact with the family. }
    ContactedPerson:
      x-record: org.candour.api.reviews.contacts.ContactsResponse$ContactResponse
      properties:
        description: { description: "Their relationship to the subject, or their role and organisation." }
        suspected: { description: "Whether they are suspected of causing the harm: `yes`, `no`, `not-known` or `erased`. Unanswered is `not-known`. Absent for a practitioner." }
        lettersWithheld: { description: "Why `letters` is empty, if they are a suspect or contact is paused." }
        letterWarning: { description: Show this to the user before they download a letter. }
    OwedContact:
      x-record: org.candour.api.reviews.contacts.ContactsResponse$OwedResponse
    LoggedContact:
      x-record: org.candour.api.reviews.contacts.ContactsResponse$LogResponse
      properties:
        place: { description: The sequence number of its journal entry. }
        when: { type: string }
        outcome: { description: "As in `record-contact`." }
    FamilyPromise:
      x-record: org.candour.api.reviews.contacts.ContactsResponse$PromiseResponse
      properties:
        note: { description: What was done about it. }
    SignificantDate:
      x-record: org.candour.engine.contacts.SignificantDate
    ActionSaid:
      x-record: org.candour.api.reviews.actions.ActionResponse$ActionUpdateResponse
      properties:
        place: { description: The sequence number of its journal entry. }
        when: { type: string }
        came: { description: The action's status after this entry. }
        text: { description: "In the same format as a case's facts." }
    ReviewReportEntry:
      oneOf:
        - $ref: "#/components/schemas/SaveReportSection"
        - $ref: "#/components/schemas/RedraftReportSection"
        - $ref: "#/components/schemas/CheckReportText"
        - $ref: "#/components/schemas/SubmitReport"
        - $ref: "#/components/schemas/RedirectReport"
        - $ref: "#/components/schemas/SignOffReport"
        - $ref: "#/components/schemas/ReturnReport"
      discriminator:
        propertyName: do
        mapping:
          save-section: "#/components/schemas/SaveReportSection"
          redraft-section: "#/components/schemas/RedraftReportSection"
          check-text: "#/components/schemas/CheckReportText"
          submit-report: "#/components/schemas/SubmitReport"
          redirect-report: "#/components/schemas/RedirectReport"
          sign-off-report: "#/components/schemas/SignOffReport"
          return-report: "#/components/schemas/ReturnReport"
    SaveReportSection:
      type: object
      description: Replaces the text of a section.
      required: [do, section]
      additionalProperties: false
      properties:
        do: { type: string, enum: [save-section] }
        format: { type: string, enum: [plain, markdown], description: "Of `text`; `plain` if omitted. Markdown has paragraphs, headings, lists and tables only." }
        section: { type: string, maxLength: 200 }
        text: { type: string, maxLength: 20000, description: "The complete text. Omit to clear it or, with `answers` or `recommendations`, to keep it." }
        answers:
          type: object
          description: Answers to the section's `questions`, by id. Those left out are kept, and an empty one is cleared.
          additionalProperties: { type: string, maxLength: 20000 }
        recommendations:
          type: array
          maxItems: 20
          description: Replaces the whole list, in the section that `listsRecommendations`. Omit to keep it. Each is matched to an earlier recommendation by the likeness of its words.
          items:
            type: object
            required: [text]
            additionalProperties: false
            properties:
              text: { type: string, maxLength: 20000 }
        revision: { type: integer, format: int64, minimum: 1, description: "The `revision` last read for the section, if it has one. If a colleague has saved the section since, nothing is recorded and the response is 412." }
    RedraftReportSection:
      type: object
      description: Discards the edits to a section and drafts it from the record again.
      required: [do, section]
      additionalProperties: false
      properties:
        do: { type: string, enum: [redraft-section] }
        section: { type: string, maxLength: 200 }
        revision: { type: integer, format: int64, minimum: 1, description: "The `revision` last read for the section, if it has one. If a colleague has saved the section since, nothing is recorded and the response is 412." }
    CheckReportText:
      type: object
      description: Confirms that the text of these sections is still true. If the report is `outdated`, submit it again first.
      required: [do, sections, recordVersion]
      additionalProperties: false
      properties:
        do: { type: string, enum: [check-text] }
        sections: { type: array, items: { type: string }, description: "Some or all of `uncheckedSections`." }
        recordVersion: { type: integer, format: int64, minimum: 1, description: "The `recordVersion` that was read. The check is refused if the facts or a source have changed since." }
    SubmitReport:
      type: object
      description: Sends the report for sign-off. The decision must be final. No required section may be empty, no text unchecked and no challenge unanswered.
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [submit-report] }
        chair: { type: string, minLength: 1, maxLength: 80, description: "One of `signers`. Optional if there is only one." }
    RedirectReport:
      type: object
      description: Sends the report for sign-off to another signer, with a reason. It has the requirements of `submit-report`.
      required: [do, chair, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [redirect-report] }
        chair: { type: string, minLength: 1, maxLength: 80, description: "One of `standIns` or `signers`." }
        reason: { type: string, maxLength: 20000 }
    SignOffReport:
      type: object
      description: Signs the report off. For the chair it was sent to.
      required: [do, submission]
      additionalProperties: false
      properties:
        do: { type: string, enum: [sign-off-report] }
        submission: { type: integer, format: int64, minimum: 1, description: "The `submission` of the version that was read." }
    ReturnReport:
      type: object
      description: Asks for changes. For the chair it was sent to.
      required: [do, submission, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [return-report] }
        submission: { type: integer, format: int64, minimum: 1, description: "The `submission` of the version that was read." }
        reason: { type: string, maxLength: 20000 }
    ReviewReport:
      x-record: org.candour.api.reviews.reports.ReportResponse
      properties:
        decided: { description: "Whether the decisions that it reports are final." }
        outdated: { description: "Whether the record has changed since it was submitted." }
        submission: { description: "The sequence number of the entry that submitted this version." }
        awaiting: { description: "The id of the chair who has to sign it off." }
        standIns: { description: "Those to whom `redirect-report` can send it. Empty unless the caller can edit it." }
        sources: { description: "The passages that can be quoted. Empty unless the caller can edit it." }
        recommendations: { description: "The recommendations that are not yet actions. Until the report lists some, those that its text suggests." }
        coveredQuestions: { description: "Once it is signed off, the questions of the sending step that it answers with yes." }
        uncheckedSections: { description: "The sections that need `check-text` before sign-off." }
        recordVersion: { description: "Identifies the state of the case record, for `check-text`." }
        signedVersions: { description: "Every version that has been signed off, oldest first. Each can still be downloaded." }
        decisionDoubts: { description: "Why a decision in the report should be checked, as when a correction has left its meeting inquorate. Absent if there is no doubt." }
    ReviewReportVersion:
      x-record: org.candour.api.reviews.reports.ReportResponse$VersionResponse
      properties:
        signedOffBy: { description: "The signer's name." }
        sentOn: { description: "Absent unless this version was recorded as sent." }
    ReviewReportGap:
      x-record: org.candour.application.common.sections.SectionGap
      properties:
        blocking: { description: "Whether it stops the report from being sent for sign-off." }
    ReviewReportSource:
      x-record: org.candour.api.reviews.reports.ReportResponse$SourceResponse
      properties:
        about: { description: "The question that it answers, or the date of a key event." }
        sections: { description: "The sections that are drafted from it." }
    ReviewReportSection:
      x-record: org.candour.api.reviews.reports.ReportResponse$SectionResponse
      properties:
        text: { description: "The saved text, or else the draft from the record." }
        markdown: { description: "The same text with its structure. Send it back with `format: markdown`." }
        revision: { description: "Absent until the section is first saved." }
        listsRecommendations: { description: "Whether the report's recommendations are saved with this section." }
        suggestedRecommendations: { description: "Parts of its text for a person to confirm. Empty once the report lists recommendations." }
    ReviewReportQuestion:
      x-record: org.candour.api.reviews.reports.ReportResponse$QuestionResponse
      description: A question that the policy leaves to the report. Its answer is printed after the section's text.
      properties:
        required: { description: "Whether sign-off needs its answer." }
    ReviewReportTable:
      x-record: org.candour.api.reviews.reports.ReportResponse$TableResponse
      description: Built from the record. To change it, correct the record.
    ReviewReportAct:
      x-record: org.candour.application.reviews.reports.ReportView$Act
    ReviewReportSigner:
      x-record: org.candour.api.reviews.reports.ReportResponse$SignerResponse
    ReviewDocuments:
      x-record: org.candour.api.reviews.documents.ReviewDocumentsResponse
    ReviewDocument:
      x-record: org.candour.api.reviews.documents.ReviewDocumentsResponse$DocumentResponse
      properties:
        approved: { description: "The number of the version that is signed off." }
        commentsFrom: { description: "The bodies to which a draft may be sent." }
        missingSections: { description: "The headings of the policy's template that the latest version lacks. Absent if there is no template or no readable text." }
    DocumentVersion:
      x-record: org.candour.api.reviews.documents.ReviewDocumentsResponse$VersionResponse
    DraftCirculation:
      x-record: org.candour.api.reviews.documents.ReviewDocumentsResponse$CirculationResponse
      properties:
        awaited: { description: "The members who have yet to reply. Only for the author and the business unit." }
    FactCheck:
      x-record: org.candour.api.reviews.documents.FactCheckResponse
      description: The drafts that were sent to agencies to check their facts. An agency sees only its own.
      properties:
        agencies: { description: "Those to which the caller can send the latest version, or propose to." }
        declined: { description: "Why the business unit did not send the last proposal." }
    FactCheckProposal:
      x-record: org.candour.api.reviews.documents.FactCheckResponse$ProposalResponse
    AgencyFactCheck:
      x-record: org.candour.api.reviews.documents.FactCheckResponse$CheckResponse
      properties:
        open: { description: "Whether the agency can still read that version and comment on it." }
    DraftComment:
      x-record: org.candour.api.reviews.documents.ReviewDocumentsResponse$CommentResponse
      properties:
        replaced: { description: "Whether a later version has replaced the one commented on." }
        nothing: { description: "Whether the reply is “no comments”." }
        accepted: { description: "Absent until the comment is answered." }
    ReviewReportComments:
      x-record: org.candour.api.reviews.reports.ReportCommentsResponse
      properties:
        version: { description: "The number of the copy in `sections`. Absent if none has been sent." }
    ReviewReportCopySection:
      x-record: org.candour.api.reviews.reports.ReportCommentsResponse$SectionResponse
    ReviewReportCommentEntry:
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [circulate-draft, comment-on-draft, no-comments, answer-comment] }
        closes: { type: string, format: date, description: "Required for `circulate-draft`: the last day for comments." }
        message: { type: string, maxLength: 20000, description: "For `circulate-draft`." }
        version: { type: integer, description: "Required for `comment-on-draft` and `no-comments`." }
        agency: { type: string, description: "The agency for which the business unit records a reply." }
        where: { type: string, maxLength: 200, description: "The section or paragraph." }
        text: { type: string, maxLength: 20000, description: "Required for `comment-on-draft`." }
        comment: { type: integer, format: int64, description: "For `answer-comment`." }
        accepted: { type: boolean }
        reply: { type: string, maxLength: 20000, description: "Required if the comment is not accepted." }
    ReviewDocumentEntry:
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [circulate-draft, comment-on-draft, no-comments, answer-comment, propose-fact-check, send-fact-check, decline-fact-check] }
        version: { type: integer, description: "Required except for `answer-comment` and `decline-fact-check`." }
        bodies: { type: array, items: { type: string }, description: "For `circulate-draft`." }
        closes: { type: string, format: date, description: "The last day for comments." }
        agencies: { type: array, items: { type: string }, description: "For `propose-fact-check`, and for the business unit's `send-fact-check`." }
        reason: { type: string, maxLength: 20000, description: "Required for `decline-fact-check`." }
        message: { type: string, maxLength: 20000 }
        agency: { type: string, description: "The agency for which the business unit records a reply." }
        where: { type: string, maxLength: 200, description: "The page or paragraph." }
        text: { type: string, maxLength: 20000, description: "Required for `comment-on-draft`." }
        comment: { type: integer, format: int64, description: "For `answer-comment`." }
        accepted: { type: boolean }
        reply: { type: string, maxLength: 20000, description: "Required if the comment is not accepted." }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    CommentTasks:
      x-record: org.candour.api.reviews.documents.CommentTasksResponse
    CommentTask:
      x-record: org.candour.api.reviews.documents.CommentTasksResponse$TaskResponse
    DocumentTemplates:
      x-record: org.candour.api.reviews.documents.DocumentTemplatesResource$DocumentTemplatesResponse
    DocumentTemplate:
      x-record: org.candour.api.reviews.documents.DocumentTemplatesResource$DocumentTemplatesResponse$TemplateResponse
    ReportTasks:
      x-record: org.candour.api.reviews.reports.ReportTasksResource$ReportTasksResponse
    ReportTask:
      x-record: org.candour.api.reviews.reports.ReportTasksResource$ReportTaskResponse
      properties:
        dueDate: { description: The last day for sending the report. }
    PublicationEntry:
      oneOf:
        - $ref: "#/components/schemas/PrepareRelease"
        - $ref: "#/components/schemas/SubmitRelease"
        - $ref: "#/components/schemas/ConfirmRelease"
        - $ref: "#/components/schemas/ReturnRelease"
        - $ref: "#/components/schemas/PublishRelease"
        - $ref: "#/components/schemas/WithdrawRelease"
        - $ref: "#/components/schemas/KeepRelease"
      discriminator:
        propertyName: do
        mapping:
          prepare-release: "#/components/schemas/PrepareRelease"
          submit-release: "#/components/schemas/SubmitRelease"
          confirm-release: "#/components/schemas/ConfirmRelease"
          return-release: "#/components/schemas/ReturnRelease"
          publish-release: "#/components/schemas/PublishRelease"
          withdraw-release: "#/components/schemas/WithdrawRelease"
          keep-release: "#/components/schemas/KeepRelease"
    PrepareRelease:
      type: object
      description: Chooses the content of the next edition. It replaces any draft and its confirmation.
      required: [do, review, step, title, summary]
      additionalProperties: false
      properties:
        do: { type: string, enum: [prepare-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
        answer: { type: string, maxLength: 200, description: "The step's own answer, if it has a list of them." }
        files: { type: array, items: { $ref: "#/components/schemas/ChosenReleaseFile" } }
        title: { type: string, maxLength: 200 }
        summary: { type: string, maxLength: 20000 }
        reviewer: { type: string, maxLength: 200 }
        otherNames: { type: string, maxLength: 200, description: "Further names and nicknames to search for, separated by commas. They are not published." }
        editionNote: { type: string, maxLength: 200, description: "What has changed. Required for a corrected edition, and shown to the public." }
        themes: { type: array, maxItems: 10, items: { type: string }, description: "The ids of the themes that readers can filter by." }
    SubmitRelease:
      type: object
      description: Searches the draft and sends it to a second person.
      required: [do, review, step, draft, checker]
      additionalProperties: false
      properties:
        do: { type: string, enum: [submit-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
        draft: { type: integer, format: int64, minimum: 1, description: "The `number` of the draft that was read." }
        checker: { type: string, maxLength: 80, description: "One of `checkers`." }
        reason: { type: string, maxLength: 20000, description: "Why it can be published. Required if the search finds anything." }
        lookedAtUnchecked: { type: boolean, description: "Must be true if anything could not be searched." }
    ConfirmRelease:
      type: object
      description: Confirms the draft, as the person it was sent to. They also declare that they have read its `copyCheck`, if it has one, and accept any differences, or that the copy could not be compared.
      required: [do, review, step, draft]
      additionalProperties: false
      properties:
        do: { type: string, enum: [confirm-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
        draft: { type: integer, format: int64, minimum: 1, description: "The `number` of the draft that was read." }
    ReturnRelease:
      type: object
      description: Asks for changes to the draft.
      required: [do, review, step, draft, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [return-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
        draft: { type: integer, format: int64, minimum: 1, description: "The `number` of the draft that was read." }
        reason: { type: string, maxLength: 20000 }
    PublishRelease:
      type: object
      description: Publishes the confirmed draft and completes its step.
      required: [do, review, step, draft]
      additionalProperties: false
      properties:
        do: { type: string, enum: [publish-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
        draft: { type: integer, format: int64, minimum: 1, description: "The `number` of the draft that was read." }
        hosted: { type: boolean, description: "Whether the files go on the public page. Otherwise `address` is required. A release to every agency has neither." }
        address: { type: string, maxLength: 500, description: "Its https address on another website." }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000 }
    WithdrawRelease:
      type: object
      description: Takes the release down. Its address then answers 410.
      required: [do, review, step, reason]
      additionalProperties: false
      properties:
        do: { type: string, enum: [withdraw-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
        urgent: { type: boolean, description: "Whether to ignore how long it must stay public." }
        reason: { type: string, maxLength: 20000 }
        why: { type: string, maxLength: 20000 }
    KeepRelease:
      type: object
      description: Lets the release stay public when its case is erased.
      required: [do, review, step]
      additionalProperties: false
      properties:
        do: { type: string, enum: [keep-release] }
        review: { type: string, maxLength: 200 }
        step: { type: string, maxLength: 200 }
    ChosenReleaseFile:
      type: object
      description: One of the release's `files`.
      required: [place]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, minimum: 1 }
        kind: { type: string, enum: [summary, statement, other, copy], description: "What a file that is attached to the step is. A `copy` is a PDF of the signed-off version, and can replace it. The default is `other`." }
    PublicPageEntry:
      type: object
      description: Turns the public page on or off.
      required: [turn]
      additionalProperties: false
      properties:
        turn: { type: string, enum: ["on", "off"] }
    Publication:
      x-record: org.candour.api.reviews.publication.PublicationResponse
      description: What a case publishes.
      properties:
        publicPage: { description: "Whether the public page is on." }
    FamilyDateToAvoid:
      x-record: org.candour.api.reviews.publication.PublicationResponse$FamilyDateResponse
      description: A birthday or anniversary in the past week or the next 60 days.
      properties:
        nearToday: { description: "Whether it is within a week of today." }
    Release:
      x-record: org.candour.api.reviews.publication.PublicationResponse$ReleaseResponse
      description: What one step publishes.
      properties:
        stage: { description: "How far the next edition has come." }
        ruledOut: { description: "Whether the policy or a decision rules publication out." }
        obstacles: { description: "Hidden content that stops a file from being published, where it is and how to remove it. Absent if there is none." }
        holds: { description: "Why publishing the draft would need `why`. Absent if there is no such reason. The list is complete once the draft is confirmed." }
        awaiting: { description: "The person who has to act next." }
    CopyCheck:
      x-record: org.candour.application.reviews.publication.CopyCheck
      description: How the visible words of a PDF copy compare with the signed-off version. Publishing needs `why` if they differ or could not be compared.
      properties:
        total: { description: "The number of differences. Only the first 100 are listed." }
        notCompared: { description: "Why the two could not be compared." }
    CopyDifference:
      x-record: org.candour.document.read.compare.WordComparison$Difference
      description: One place where the words differ. Long passages are cut short.
      properties:
        page: { description: "The page of the PDF. Absent for a header, footer or note that the PDF lacks." }
        after: { description: "The words that come just before it." }
        original: { description: "The words that only the signed-off version has there." }
        copy: { description: "The words that only the PDF has there." }
    ReleaseRequirement:
      x-record: org.candour.api.reviews.publication.PublicationResponse$ChecklistResponse
      description: One thing that the policy requires before publication.
    ReleasableFile:
      x-record: org.candour.api.reviews.publication.PublicationResponse$FileResponse
      description: A file that may be published.
      properties:
        label: { description: "What the public page calls it." }
    ReleaseContent:
      x-record: org.candour.api.reviews.publication.PublicationResponse$ContentResponse
      description: The content of the next edition.
      properties:
        otherNames: { description: Further names to search for. They are never published. }
        fileKinds: { description: "The `kind` of each of the `files`, in the same order. Compare a `copy` with the signed-off version before you confirm." }
    MeetingSearch:
      x-record: org.candour.api.reviews.publication.MeetingSearchResource$MeetingSearchResponse
      description: What the search found in a public meeting's text and in each of its papers.
      properties:
        obstacles: { description: "Hidden content that stops a file from being published, where it is and how to remove it. Absent if there is none." }
    SearchedDetails:
      x-record: org.candour.application.common.identifiers.CaseIdentifiers$Sought
      description: The details of one kind that the search looked for, as far as the caller may see them.
    ReleaseSearchPart:
      x-record: org.candour.application.reviews.publication.ReleaseSearch$Part
      description: What the search found in one file or in the public page's text. At most 100 matches are listed.
    ReleaseMatch:
      x-record: org.candour.application.common.identifiers.IdentifierMatch
      description: A detail of the case that was found.
    ReleaseChecker:
      x-record: org.candour.api.reviews.publication.PublicationResponse$CheckerResponse
      description: A person who can be asked to confirm.
    PublicRelease:
      x-record: org.candour.api.reviews.publication.PublicReleaseResponse
      description: The public copy of a release, at `/public/{partnership}/releases/{id}`.
      properties:
        title: { description: "Empty once withdrawn." }
        reference: { description: "Its case, if the caller can open it." }
        withheld: { description: "Only in the list of the public page. Which files are kept from the public because of hidden content, and how to correct them." }
    PublicPage:
      x-record: org.candour.api.reviews.publication.PublicPageResource$PublicPageResponse
      description: The public page and its releases.
    Letterhead:
      x-record: org.candour.api.reviews.reports.LetterheadResource$LetterheadResponse
      properties:
        logo: { description: "A PNG image in Base64." }
    LetterheadEntry:
      type: object
      additionalProperties: false
      properties:
        address: { type: string, maxLength: 400, description: Up to 8 lines. }
        telephone: { type: string, maxLength: 40 }
        email: { type: string, maxLength: 200 }
        logo: { type: string, description: "A PNG or JPEG file of up to 1 MB, in Base64. Omit to keep the current logo." }
        removeLogo: { type: boolean }
    AssignedReviews:
      x-record: org.candour.api.reviews.commission.AssignedReviewsResource$AssignedReviewsResponse
    AssignedReview:
      x-record: org.candour.application.work.home.AssignedReview
      properties:
        requests: { description: The number of written requests that await a reply. }
        comments: { description: The number of comments on their drafts that await an answer. }
    Commission:
      x-record: org.candour.api.reviews.commission.CommissionResponse
    ReviewCommission:
      x-record: org.candour.api.reviews.commission.CommissionResponse$Review
      properties:
        yours: { description: Whether the caller is its reviewer. }
    ReviewerCandidate:
      x-record: org.candour.api.reviews.commission.CommissionResponse$CandidateResponse
      properties:
        answers: { $ref: "#/components/schemas/AnswerMap" }
        fails: { description: The ids of the criteria that they do not meet. }
    AppointedReviewer:
      x-record: org.candour.api.reviews.commission.CommissionResponse$ReviewerResponse
    ReviewCosts:
      x-record: org.candour.api.reviews.commission.CommissionResponse$CostsResponse
      description: Amounts are in pounds. The total is all invoices, plus what is committed but not yet invoiced, less credits.
    ReviewCost:
      x-record: org.candour.api.reviews.commission.CommissionResponse$CostResponse
    ReviewerRequest:
      x-record: org.candour.api.reviews.commission.CommissionResponse$RequestResponse
    ReviewerMessage:
      x-record: org.candour.engine.commission.Commission$Message
    CommissionEntry:
      oneOf:
        - $ref: "#/components/schemas/RecordCandidate"
        - $ref: "#/components/schemas/AppointReviewer"
        - $ref: "#/components/schemas/InviteReviewer"
        - $ref: "#/components/schemas/RemoveReviewer"
        - $ref: "#/components/schemas/RecordCost"
        - $ref: "#/components/schemas/AskReviewer"
        - $ref: "#/components/schemas/ReplyAsReviewer"
      discriminator:
        propertyName: do
        mapping:
          record-candidate: "#/components/schemas/RecordCandidate"
          appoint-reviewer: "#/components/schemas/AppointReviewer"
          invite-reviewer: "#/components/schemas/InviteReviewer"
          remove-reviewer: "#/components/schemas/RemoveReviewer"
          record-cost: "#/components/schemas/RecordCost"
          ask-reviewer: "#/components/schemas/AskReviewer"
          reply-as-reviewer: "#/components/schemas/ReplyAsReviewer"
    RecordCandidate:
      description: Records a candidate with their quote. `answers` holds the criteria.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, name, quote]
          properties:
            do: { type: string, enum: [record-candidate] }
            review: { type: string, maxLength: 200 }
            name: { type: string, maxLength: 200 }
            address: { type: string, maxLength: 200 }
            quote: { type: string, maxLength: 200, description: "Pounds, such as 1200.50 or £1,200.50. Never negative." }
            notes: { type: string, maxLength: 20000 }
            answer: { type: string, maxLength: 200, description: "The response that describes them, if the appointing step lists responses." }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    AppointReviewer:
      description: Appoints a candidate to this review only, completes the appointing step and commits their quote. A reason is needed if they fail a criterion or another quote is lower.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, candidate]
          properties:
            do: { type: string, enum: [appoint-reviewer] }
            review: { type: string, maxLength: 200 }
            candidate: { type: integer, format: int64, minimum: 1 }
            address: { type: string, maxLength: 200, description: "Their email address, if they were recorded without one." }
            reason: { type: string, maxLength: 20000 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    InviteReviewer:
      description: Gives access to the reviewer of a review that was added while already under way.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, name, address]
          properties:
            do: { type: string, enum: [invite-reviewer] }
            review: { type: string, maxLength: 200 }
            name: { type: string, maxLength: 200 }
            address: { type: string, maxLength: 200 }
    RemoveReviewer:
      description: Ends a reviewer's appointment and their access at once.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, appointment, reason]
          properties:
            do: { type: string, enum: [remove-reviewer] }
            review: { type: string, maxLength: 200 }
            appointment: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
    RecordCost:
      description: Records an amount. All but a budget need a description. An invoice can name the commitment that it draws on, and a credit the one that it reduces.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, kind, amount]
          properties:
            do: { type: string, enum: [record-cost] }
            review: { type: string, maxLength: 200 }
            kind: { type: string, enum: [budget, commitment, invoice, credit] }
            amount: { type: string, maxLength: 200, description: "Pounds, such as 1200.50 or £1,200.50. Never negative." }
            commitment: { type: integer, format: int64, minimum: 1 }
            description: { type: string, maxLength: 200 }
    AskReviewer:
      description: Sends the reviewer a written request.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, text]
          properties:
            do: { type: string, enum: [ask-reviewer] }
            review: { type: string, maxLength: 200 }
            text: { type: string, maxLength: 20000 }
            replyBy: { type: string, format: date }
    ReplyAsReviewer:
      description: Replies to a written request.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, request, text]
          properties:
            do: { type: string, enum: [reply-as-reviewer] }
            review: { type: string, maxLength: 200 }
            request: { type: integer, format: int64, minimum: 1 }
            text: { type: string, maxLength: 20000 }
