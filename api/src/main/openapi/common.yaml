openapi: 3.0.3
info:
  title: Candour
  version: "1"
  description: |
    The REST API for multi-tenant safeguarding practice reviews. Each partnership has its own framework.

    The API has one version, 2027-01-04, and it enforces the same rules as the pages. A request may name the version
    in the header `Candour-Description`. A request that names any other version gets 400.

    * The token identifies the caller and the URL identifies the partnership. Permissions come from the
      caller's appointments. A resource in another partnership gets the same response as one that does not exist.
    * Dates are in Europe/London (`2026-01-14`). Timestamps include their offset (`2026-01-14T09:15:00Z`) and
      have microsecond precision. Input must be in the years 1900 to 2150; calculated dates can be later.
    * In requests, a short text is one line of at most 200 characters, and a narrative has at most 20,000.
    * Absent values are omitted; responses never contain null. In a request, null is the same as leaving a field out.
    * A list that has another page links to it in the header `Link`, with `rel="next"`.
    * Responses may gain fields and codes, so ignore those that you do not know.
    * Operations that depend on the state that the caller saw require its ETag as `If-Match` (optimistic locking).
    * An `Idempotency-Key` makes a request safe to retry, in the operations that list that header.
    * Unknown query parameters are ignored and listed in the response header `Candour-Unknown-Parameters`, with
      a suggested spelling: `pge (page?), colour`. Unknown fields in a request body are rejected.
    * A successful write has the header `Candour-Words-Withheld: true` if some of its words will be withheld from
      other readers, and the caller may read the restricted answer or hidden address that they repeat.
    * With `Accept-Encoding: gzip`, a case, its journal and the case list are compressed. The ETag is the same.
    * Every request is atomic.
servers:
  - url: /api
security:
  - signIn: []
tags:
  - name: partnerships
    description: The caller's partnerships and their frameworks.
  - name: cases
    description: Referrals, case assessments and journal entries.
  - name: matters
    description: Risks, task groups and other work that is about no person. Matters are in no list of cases, change feed or webhook.
  - name: learning
    description: Findings and their themes, bulletins, learning events, courses and surveys.
  - name: meetings
    description: Meetings of bodies, with agenda items, attendance, quorum and decisions.
  - name: scrutiny
    description: Reports and audit samples across the partnerships that appointed an independent scrutineer.
  - name: record
    description: "The audit trail: exports and proofs that can be verified offline, signed tree heads and public keys."
  - name: people
    description: A partnership's people, their roles and the partnership journal.
  - name: retention
    description: Records due for disposal, legal holds and erasure of whole records.
  - name: subject-access
    description: Finding the data held about a person and downloading it as a bundle.
  - name: callbacks
    description: Webhooks that notify other systems when a case changes.
  - name: policy
    description: Policy drafts, approval and version comparison.
  - name: operator
    description: Creating and closing partnerships. Operators only.
  - name: about
    description: This OpenAPI specification and the problem types.

paths:
  /openapi:
    get:
      operationId: getOpenApi
      tags: [about]
      summary: Get this OpenAPI specification
      security: []
      responses:
        "200":
          description: The specification, in YAML unless `Accept` asks for JSON.
          content:
            application/yaml:
              schema: { type: string }
            application/json:
              schema: { type: object }
  /language/reference:
    get:
      operationId: getLanguageReference
      tags: [about]
      summary: Get the framework language reference
      security: []
      responses:
        "200":
          description: A section for each part, in Markdown.
          content:
            text/markdown:
              schema: { type: string }
  /language/schema:
    get:
      operationId: getLanguageSchema
      tags: [about]
      summary: Get the JSON Schema of the framework language
      security: []
      responses:
        "200":
          description: A JSON Schema (draft 2020-12) for validating a framework in an editor.
          content:
            application/schema+json:
              schema: { type: string }
  /problems/{problem}:
    parameters:
      - name: problem
        in: path
        required: true
        description: The last path segment of a problem's type.
        schema: { type: string, example: refused }
    get:
      operationId: getProblemType
      tags: [about]
      summary: Get the explanation of a problem type
      security: []
      responses:
        "200":
          description: A short text.
          content:
            text/plain:
              schema: { type: string }
        "404": { $ref: "#/components/responses/NotFound" }

components:
  securitySchemes:
    signIn:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        A token for this service from the trusted OIDC provider, signed with RS256 or ES256. `sub` identifies the
        user. Group and role claims are ignored. If the service requires multi-factor authentication, a person's token
        without a second factor gets 401 with the error `insufficient_user_authentication`. Service accounts are exempt.

  parameters:
    apiVersion:
      name: Candour-Description
      in: header
      description: The API version that the client was written for. Leaving the header out is the same as naming this version.
      schema: { type: string, enum: ["2027-01-04"] }
    partnership:
      name: partnership
      in: path
      required: true
      description: The id of a partnership in which the caller has a role.
      schema: { type: string, pattern: "[a-z][a-z0-9-]{1,39}", example: northshire }
    callback:
      name: callback
      in: path
      required: true
      description: The id of a webhook.
      schema: { type: string, example: 01kc0t9x4c0000000000000000 }
    sincePlace:
      name: since
      in: query
      description: Only entries after this sequence number.
      schema: { type: integer, format: int64, minimum: 0, default: 0 }
    opened:
      name: opened
      in: path
      required: true
      description: The id of a partnership.
      schema: { type: string, pattern: "[a-z][a-z0-9-]{1,39}", example: ashmere }
    draft:
      name: draft
      in: path
      required: true
      description: The id of a draft.
      schema: { type: string }
    minutesVersion:
      name: version
      in: path
      required: true
      description: "The version of the minutes, starting at 1."
      schema: { type: integer, format: int32, minimum: 1 }
    reference:
      name: reference
      in: path
      required: true
      description: The case reference.
      schema: { type: string, example: "2026-0007" }
    body:
      name: body
      in: path
      required: true
      description: The id of a body in the framework.
      schema: { type: string, example: review-panel }
    duty:
      name: duty
      in: path
      required: true
      description: The id of a standing duty (one outside any review).
      schema: { type: string, example: rapid-review-audit }
    meeting:
      name: meeting
      in: path
      required: true
      description: The id of a meeting of the body.
      schema: { type: string }
    page:
      name: page
      in: query
      description: The page number, starting at 1.
      schema: { type: integer, minimum: 1, default: 1 }
    matchReason:
      name: matchReason
      in: query
      description: Why the file can be shared although its words may identify a person, or it could not be read to its end. Name no one, because proxies log queries.
      schema: { type: string, maxLength: 20000 }
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        Makes the request safe to retry: the same key with the same body records nothing twice, and returns the current
        state. Scoped to the partnership, user and operation. The same key with a different body is refused.
      schema: { type: string, minLength: 8, maxLength: 80, example: 0b9f6c1e-5d0b-4d5c-9a60-8d1f6a0e7c11 }
    ifMatch:
      name: If-Match
      in: header
      description: The ETag of the state that the request is based on. One quoted tag.
      schema: { type: string, example: '"3f2a"' }
    prefer:
      name: Prefer
      in: header
      description: "`return=minimal` (RFC 7240) asks for 204 without a body on success. Other preferences are ignored."
      schema: { type: string, example: return=minimal }
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: The `Candour-Answer-Tag` of an earlier response, exactly as received. An ETag never matches here.
      schema: { type: string, example: '"9c41"' }

  headers:
    Link:
      description: The address of the next page, with `rel="next"` (RFC 8288). It is absent on the last page.
      schema: { type: string, example: '</api/partnerships/northshire/cases?page=2>; rel="next"' }
    AnswerTag:
      description: Changes whenever anything in the response changes, except the request time. Send it as If-None-Match.
      schema: { type: string }
    ETag:
      description: Changes with every journal entry. Send it as If-Match.
      schema: { type: string }

  responses:
    TheSame:
      description: Not modified, apart from the request time in `knownAt` and `about`. The access is still logged.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
        Candour-Answer-Tag: { $ref: "#/components/headers/AnswerTag" }
    DraftNow:
      description: The current draft.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Draft" }
    CaseNow:
      description: The current case.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/CaseFile" }
    MeetingNow:
      description: The current meeting.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Meeting" }
    BodyNow:
      description: The current state of the body.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Body" }
    PeopleNow:
      description: The partnership's current people list.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/People" }
    BadInput:
      description: The request body is not valid JSON (the line and column are given), or fields are missing, unknown or invalid.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
          example:
            type: /api/problems/bad-input
            title: The request is not valid
            status: 400
            detail: One field needs to be changed. Nothing was recorded.
            reasons:
              - { code: invalid-input, says: "“hapened” is not a recognised field.", kind: input, remedy: "Did you mean “happened”?", field: hapened }
    NotSignedIn:
      description: The token is missing or invalid.
      headers:
        WWW-Authenticate: { schema: { type: string }, description: The bearer challenge. }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    NotYours:
      description: The caller has no role that permits this operation.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    NotFound:
      description: The resource does not exist or the caller has no access to it. The response does not say which.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    KeyReused:
      description: The idempotency key was already used with a different body.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    CaseChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/CaseChangedProblem" }
    MinutesNow:
      description: The current minutes.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Minutes" }
    MeetingChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/MeetingChangedProblem" }
    BusinessChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/BusinessChangedProblem" }
    PeopleChanged:
      description: The ETag does not match the current state, which the problem includes.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/PeopleChangedProblem" }
    DraftChanged:
      description: Another user changed the same part. Nothing was saved; `current` has the latest draft and the conflicts.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/DraftChangedProblem" }
    TooLarge:
      description: The request body exceeds this endpoint's size limit.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    TooOften:
      description: The rate limit was exceeded.
      headers:
        Retry-After: { schema: { type: integer }, description: The number of seconds to wait before retrying. }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    NotAFormat:
      description: The request body is not application/json.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    Refused:
      description: The request was refused. All reasons are listed; only the refusal was recorded.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
          example:
            type: /api/problems/refused
            title: Refused
            status: 422
            detail: There is one reason. Only the refusal was recorded.
            reasons:
              - code: rule-broken
                says: "Not quorate: 2 of 3 required representatives are present. There is no representative from the police."
                kind: rule
                remedy: Wait for the police, or adjourn the item.
                rule:
                  id: NS-Q-01
                  says: The council, the health board and the police are needed.
                  level: refuse
                  cites: { document: Northshire handbook 2025, section: Terms of reference }
    TagNeeded:
      description: This operation requires an If-Match header.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    AnyProblem:
      description: Any other problem.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }

  schemas:
    When:
      type: string
      description: A date in Europe/London, or a timestamp with its UTC offset.
      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}(T.+)?$"
      example: "2026-01-14"
    GivenWhen:
      type: string
      maxLength: 200
      description: A date in Europe/London, or a timestamp with its UTC offset, in the years 1900 to 2150.
      pattern: "^(19[0-9]{2}|20[0-9]{2}|21[0-4][0-9]|2150)-[0-9]{2}-[0-9]{2}(T.+)?$"
      example: "2026-01-14"
    GivenDay:
      type: string
      format: date
      description: A date in Europe/London, in the years 1900 to 2150.
      pattern: "^(19[0-9]{2}|20[0-9]{2}|21[0-4][0-9]|2150)-[0-9]{2}-[0-9]{2}$"
      example: "2026-01-14"
    AnswerMap:
      type: object
      description: |
        Answers, keyed by the id of a fact or question in the framework. A value is true or false, an option id, a
        date or timestamp in the years 1900 to 2150, an integer, a single line of at most 200 characters or a
        narrative of at most 20,000. For a group or chronology it is a list of entries, each with answers keyed by
        part id. A partial date is a year and month, such as 2019-03, or a year. Use `{"notKnown": true}` for not
        known, and `{"none": true}` for none if the question allows it.
        A chronology entry with `"subject-seen": true` can say which subjects, by member id: `"whoSeen": "subject,relative-1"`.
        Money is a string of pounds, such as "1200.50". A person is a name, optionally followed by an email address.
        For a document, send the number of a version, or nothing for the latest; it is returned as
        `{"version": 3, "sha256": "…"}`.
      additionalProperties: true
      example: { child: true, born: "2019-03-04", ethnicity: { notKnown: true } }
    NewContact:
      type: object
      description: A known person with this email address is appointed; anyone else is invited.
      required: [name, address]
      additionalProperties: false
      properties:
        name: { type: string, maxLength: 200 }
        address: { type: string, maxLength: 200, description: Their work email address. }
        telephone: { type: string, maxLength: 200 }
    ImportRequest:
      type: object
      description: Whatever is not chosen is remembered from an earlier import, or else guessed.
      required: [file]
      additionalProperties: false
      properties:
        file: { type: string, description: "An Excel, OpenDocument, CSV or Word file of up to 8 MB, in Base64." }
        save: { type: boolean, description: "Save the rows and remember the choices." }
        sheets: { type: array, items: { $ref: "#/components/schemas/ImportSheetChoice" } }
        values: { type: array, items: { $ref: "#/components/schemas/ImportValueChoice" } }
        options: { type: array, items: { type: string }, description: "Ids from `options` in the preview, such as `hidden-rows`. `no-leavers` confirms that nothing in the preview's `notes` marks a leaver among the rows taken. Saving needs it whenever it is offered." }
        matchReason: { type: string, maxLength: 20000, description: "Only for history: why words in open actions that may identify a person can be shared." }
    ImportSheetChoice:
      type: object
      required: [number]
      additionalProperties: false
      properties:
        number: { type: integer, minimum: 1 }
        leaveOut: { type: boolean }
        headingRow: { type: integer, minimum: 1 }
        noHeadings: { type: boolean }
        columns: { type: object, additionalProperties: { type: string }, description: "The id of a target by column letter. Other columns are not imported." }
    ImportValueChoice:
      type: object
      required: [column]
      additionalProperties: false
      properties:
        column: { type: string, description: "An `id` from `targets` in the preview. Any other is refused." }
        text: { type: string, description: "As in the preview's `values`, where it may start with its heading: `Left?: Yes`. Omit it if it is empty there." }
        value: { type: string, description: "Omit it to leave these rows out." }
        sheet: { type: integer, minimum: 1, description: "For a value that the preview lists with a `sheet`. Omit it to match the text in every sheet." }
    HistoryImport:
      x-record: org.candour.api.common.imports.ImportResponse
      properties:
        rowsRead: { description: "The rows with text. Each is in `taken` or in `leftOut`." }
        problems: { description: "Why the rows cannot be saved." }
    ImportedRow:
      x-record: org.candour.api.common.imports.ImportResponse$TakenRow
      properties:
        cells: { description: "One for each of `headings`." }
    ImportRowMessage:
      x-record: org.candour.application.common.imports.ImportPreview$RowMessage
    ImportSheet:
      x-record: org.candour.api.common.imports.ImportResponse$SheetResponse
    ImportColumn:
      x-record: org.candour.api.common.imports.ImportResponse$ColumnResponse
      properties:
        target: { description: "Absent if the column is not imported." }
    ImportValue:
      x-record: org.candour.api.common.imports.ImportResponse$ValueResponse
      properties:
        sheet: { description: "The sheet's number, if the text is matched for each sheet separately." }
    ImportTarget:
      x-record: org.candour.api.common.imports.ImportResponse$TargetResponse
    ImportOption:
      x-record: org.candour.application.common.imports.ImportOption
    ChangedSentence:
      x-record: org.candour.application.common.store.policy.ChangedSentence
      properties:
        was: { description: The old sentence. Empty if it was added. }
        is: { description: The new sentence. Empty if it was removed. }
    DraftClash:
      x-record: org.candour.application.common.policytext.PolicyTextService$MergeConflict
      properties:
        path: { description: "The dot-separated key path. Empty for the whole text." }
        newest: { description: The current value. }
        mine: { description: The submitted value. }
    MeetingRow:
      x-record: org.candour.api.common.view.MeetingRowResponse
    FoundMeeting:
      x-record: org.candour.application.work.search.SearchResults$MeetingMatch
      properties:
        inMinutes: { description: Whether its minutes match. Otherwise the name of one of its files does. }
    Terms:
      type: object
      description: Options common to journal entries.
      properties:
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000, description: The reason for overriding a rule that requires one. }
        matchReason: { type: string, maxLength: 20000, description: Why words that may identify a person can be shared. }
    Basis:
      type: string
      description: |
        `act`: done through the service now, and refused if it breaks a blocking rule. `report`: happened elsewhere;
        recorded, and flagged if it broke a rule.
      enum: [act, report]
      default: act
    NewAction:
      type: object
      required: [what, agency, by]
      properties:
        what: { type: string, maxLength: 20000, description: What must be done. The owner sees this without the rest of the case. }
        measure: { type: string, maxLength: 20000, description: "How its success will be measured. It is required in a review that agrees an action plan." }
        type: { type: string, maxLength: 200, description: "One of the review's `action types`. The default is the first." }
        agency: { type: string, maxLength: 200 }
        person: { type: string, minLength: 1, maxLength: 80, description: "The responsible person at the agency. If absent, the agency decides." }
        by: { $ref: "#/components/schemas/GivenDay" }
    Erase:
      description: |
        Permanently erases personal values, each identified by entry and field. Business unit only, with a reason, which is
        stored without the erased words.
        The entries remain, with a marker in place of each value, and their hashes stay valid. Responses stored for
        idempotency keys of the same case, body or people list are deleted, and drafts and private notes that quote a
        value are redacted: preview this at `erasure`. Requires `If-Match` if the endpoint accepts it. A person whose
        name is erased is shown as “Name erased”.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, values, reason, confirm]
          properties:
            do: { type: string, enum: [erase] }
            values:
              type: array
              minItems: 1
              items:
                type: object
                required: [place, field]
                properties:
                  place: { type: integer, format: int64, minimum: 1 }
                  field: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
            confirm: { type: string, enum: [cannot be undone] }
    Finding:
      x-record: org.candour.domain.criteria.Finding
      description: The result of a criterion, with each sub-condition.
    Owes:
      x-record: org.candour.api.common.view.DueResponse$Owes
    Due:
      x-record: org.candour.api.common.view.DueResponse
      properties:
        review: { description: Empty for a case duty. }
        target: { description: "Whether this is a target rather than a limit." }
        says: { description: "A description of the deadline, even if it has no date yet." }
        day: { description: The due date (inclusive). }
        dueBefore: { description: The instant at which it becomes overdue. }
        anchorPlace: { description: "The sequence number of the entry that it is counted from, or 0 for none." }
        nobody: { description: "A message saying that the responsible post is vacant, if so." }
    Reckoning:
      x-record: org.candour.api.common.view.DueResponse$DeadlineCalculationResponse
      description: "How a deadline was calculated, as text and as data."
      properties:
        words: { example: "4 February 2026: 15 working days after 14 January 2026 (counted as day 0), not counting weekends" }
        limit:
          description: >
            The duration as text. It is followed by "(counting days on which the office
            is closed)" where that applies.
          example: 15 working days
        provisional: { description: Whether the date is provisional because bank holidays are not yet published that far ahead. }
        assumed: { description: "Whether hours are counted from the start of the day because the time is not known." }
    SkippedDay:
      x-record: org.candour.domain.time.SkippedDay
      properties:
        why: { example: Good Friday }
    CalendarVersion:
      x-record: org.candour.api.common.view.DueResponse$DeadlineCalculationResponse$Calendar
    ChainCheck:
      x-record: org.candour.api.common.view.HashChainCheckResponse
    Entry:
      x-record: org.candour.api.common.view.JournalEntryResponse
      properties:
        kind:
          type: string
          enum:
            - case-opened
            - facts-recorded
            - review-opened
            - agencies-named
            - agencies-asked
            - agencies-left-out
            - return-closed
            - return-uploaded
            - more-time-asked
            - colleague-proposed
            - return-proposal-answered
            - return-restricted
            - agency-question-asked
            - agency-question-chased
            - agency-question-replied
            - agency-question-withdrawn
            - agency-question-redated
            - invitee-joined
            - case-linked
            - case-unlinked
            - notice-sent
            - pack-sent
            - recommended
            - action-agreed
            - action-reported
            - action-changed
            - action-answered
            - actions-reminded
            - step-done
            - sitting-planned
            - day-planned
            - decision-made
            - endorsement-given
            - extended
            - disagreement-raised
            - disagreement-escalated
            - disagreement-settled
            - corrected
            - values-erased
            - hold-placed
            - hold-lifted
            - retention-ended
            - attendance-corrected
            - relative-added
            - recommendation-answered
            - action-time-requested
            - action-time-declined
            - measure-set
            - impact-check-booked
            - impact-checked
            - family-contact-named
            - contact-details-recorded
            - contact-made
            - contact-noted
            - promise-made
            - promise-closed
            - contact-paused
            - contact-resumed
            - proceedings-updated
            - family-member-changed
            - relative-removed
            - subject-recorded
            - subject-withdrawn
            - scrutiny-noted
            - scrutiny-sample-taken
            - joint-audit-joined
            - blind-audit-began
            - own-decision-recorded
            - worksheet-saved
            - worksheet-filed
            - scrutiny-report-drafted
            - scrutiny-report-submitted
            - diary-entry-added
            - diary-entry-removed
            - referral-added
            - person-referred
            - facts-referred
            - case-note-added
            - log-entry-added
            - log-file-attached
            - log-entry-pinned
            - to-do-set
            - to-do-closed
            - lead-officer-set
            - target-set
            - task-chased
            - file-pack-choice-made
            - matches-confirmed
            - protection-carried
            - protection-reviewed
            - protections-recorded
            - finding-recorded
            - finding-classified
            - recommendation-classified
            - bulletin-sent
            - learning-meeting-arranged
            - learning-meeting-cancelled
            - attendee-named
            - learning-meeting-held
            - learning-shared
            - course-findings-linked
            - participant-added
            - survey-sent
            - candidate-recorded
            - reviewer-appointed
            - reviewer-removed
            - cost-recorded
            - reviewer-asked
            - reviewer-replied
            - report-section-saved
            - release-prepared
            - release-submitted
            - release-confirmed
            - release-returned
            - release-published
            - release-withdrawn
            - release-kept
            - report-submitted
            - report-signed-off
            - report-section-requested
            - report-figures-frozen
            - audit-questions-set
            - audit-subject-recorded
            - audit-subject-removed
            - audit-form-sent
            - audit-moderated
            - audit-concern-raised
            - audit-concern-updated
            - draft-circulated
            - draft-commented
            - fact-check-proposed
            - fact-check-declined
            - draft-sent-to-agency
            - comment-answered
            - report-redirected
            - report-text-checked
            - report-returned
            - challenge-answered
            - decision-challenged
            - decision-reopened
            - agreed
            - record-answered
            - sitting-called-off
            - sitting-deferred
            - case-set-aside
            - case-passed-on
            - referral-taken-on
            - review-set-aside
            - review-continued
            - recommendation-proposed
            - action-proposed
            - proposal-removed
            - proposal-adopted
            - delay-started
            - delay-reviewed
            - delay-ended
            - goes-by-version
            - file-attached
            - takes-part
            - takes-part-no-longer
            - conflict-declared
            - conflict-ended
            - declarations-made
            - access-asked
            - access-given
            - access-refused
            - answer-agreed
            - access-ended
            - invited
            - invitation-ended
            - meeting-called
            - meeting-moved
            - meeting-mode-changed
            - agenda-ordered
            - meeting-called-off
            - meeting-linked
            - meeting-answered
            - item-raised
            - item-changed
            - item-closed
            - motion-put
            - paper-attached
            - item-actions-agreed
            - stream-linked
            - question-received
            - question-answered
            - meeting-published
            - meeting-submitted
            - minutes-sent
            - minutes-answered
            - meeting-file-attached
            - item-listed
            - arrived
            - departed
            - chair-taken
            - interest-declared
            - item-concluded
            - item-deferred
            - item-removed
            - duty-done
            - person-named
            - person-invited
            - invitation-accepted
            - invitation-withdrawn
            - account-confirmation-requested
            - account-confirmed
            - account-declined
            - account-change-started
            - account-changed
            - organisation-recorded
            - history-imported
            - history-removed
            - how-to-reach
            - sessions-ended
            - privacy-notice-saved
            - public-referral-redacted
            - referral-form-switched
            - public-referral-handled
            - referral-conflict-recorded
            - appointed
            - appointment-ended
            - sample-drawn
            - policy-sent
            - policy-approved
            - policy-returned
            - policy-withdrawn
            - reading-confirmed
            - database-restored
            - program-told
            - days-closed
            - days-opened
            - days-answered
        framework: { description: The framework version used to validate the entry. }
        calendar: { description: The calendar version used to validate the entry. }
        criteria:
          description: "The result of every sub-condition at that time, keyed by rule id."
        what:
          type: object
          description: "The event data, using the journal's field names: ids of steps, options and reviews, and answers. For a case sample, `size`, `population` and `populationHash` are absent if hidden from the caller, as are cases that the caller cannot access."
          additionalProperties: {}
        previous: { description: "The hex hash of the previous entry." }
        hash: { description: "The hex hash of the previous hash and the stored bytes." }
    EntryBy:
      x-record: org.candour.api.common.view.JournalEntryResponse$By
    Mark:
      x-record: org.candour.api.common.view.JournalEntryResponse$MarkResponse
    Problem:
      type: object
      description: RFC 9457 problem details, with all reasons.
      required: [type, title, status, detail, reasons]
      properties:
        type: { type: string, format: uri-reference, example: /api/problems/refused }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        reasons: { type: array, items: { $ref: "#/components/schemas/Reason" } }
        incident: { type: string, description: "The incident number under which an internal error was logged. It is the response's `X-Request-Id`." }
    DraftChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/Draft" }
    Reason:
      x-record: org.candour.api.common.problem.ReasonResponse
      properties:
        code: { description: "What a program can test. The wording of `says` and `remedy` may change, but a code keeps its meaning." }
        says: { description: "The error message." }
        remedy: { description: What to do next. }
        field: { description: The request field that the reason concerns. }
    Rule:
      x-record: org.candour.api.common.problem.RuleResponse
      properties:
        assumed: { description: "The interpretation used where the document is unclear, for the partnership to confirm." }
        setAsideBy:
          minItems: 1
          description: The posts whose holders may override the rule with a reason. Absent if the acting user may.
    Citation:
      x-record: org.candour.api.common.problem.RuleResponse$Cites
