openapi: 3.0.3
info:
  title: Candour
  version: "1"
  description: |
    Safeguarding practice reviews for many partnerships, each by its own framework.

    This is the description of 2026-12-26. A program that was written against it may say so with every
    request, in the header `Candour-Description: 2026-12-26`. Codes that came later go only to programs
    that name a newer date. Others get the nearest code that they know.

    * The token says who asks; the address names the partnership; what the person may do there comes
      from their appointments. What does not exist and what belongs to another partnership are
      answered alike.
    * Days are days in Europe/London (`2026-01-14`); times carry their offset
      (`2026-01-14T09:15:00Z`) and are kept to the microsecond. What is sent lies in the years 1900
      to 2150; what is counted from there may lie further on.
    * A short text that is sent is one line of at most 200 characters, a narrative at most 20,000.
    * What is absent is left out; nothing is answered as null.
    * An act that rests on what was seen needs the ETag of that state as `If-Match`.
    * An `Idempotency-Key` makes a request safe to send again.
    * A parameter behind a question mark that is not known there is passed over. The answer names it in the header
      `Candour-Unknown-Parameters`, with the one that was perhaps meant: `pge (page?), colour`. A field that is not known
      in a body is refused.
    * With `Accept-Encoding: gzip` a case, its journal and the list of cases come compressed. The ETag is the same.
    * Nothing is ever half applied.
servers:
  - url: /api
security:
  - signIn: []
tags:
  - name: partnerships
    description: Where the signed-in person holds something, and by which framework it works.
  - name: cases
    description: Referral, assessment, entries and journal.
  - name: meetings
    description: Meetings of bodies, with items, attendance, quorum and decisions.
  - name: scrutiny
    description: What an independent scrutineer reads across the partnerships that appointed them.
  - name: record
    description: Exports and proofs that can be checked without this service, signed heads and keys.
  - name: people
    description: The people of a partnership, what they hold, and the partnership's own journal.
  - name: retention
    description: What is past the time for which the policy keeps it, holds, and erasing a whole record.
  - name: subject-access
    description: Finding what is held about a person, and downloading it as a bundle.
  - name: callbacks
    description: Programs that are told when a case changes.
  - name: policy
    description: Drafts of a partnership's policy, their approval, and its versions side by side.
  - name: operator
    description: Opening and closing partnerships. For whoever runs the service, and for nobody else.
  - name: about
    description: This description and what each problem means.

paths:
  /partnerships:
    get:
      operationId: listPartnerships
      tags: [partnerships]
      summary: The partnerships in which the signed-in person holds something
      responses:
        "200":
          description: All of them, by name.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Partnerships" }
              example: { partnerships: [ { partnership: northshire, name: Northshire Safeguarding Partnership } ] }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /join:
    post:
      operationId: comeIn
      tags: [people]
      summary: Come into a partnership by the link of an invitation
      description: |
        The caller is from then on the person whom the link was made for, and holds what was appointed for them. The link
        then works no more; for the caller the same again changes nothing.

        If the invitation names an email address, the token must have the same `email` (in any case) with `email_verified`
        true. Otherwise the caller has no access until the business unit confirms the account (`confirm-account`). The response
        is then 202, or 422 with that reason if `Candour-Description` is missing or earlier than 2026-12-26. Repeat the request
        to learn the decision: 200 once confirmed, 422 once declined.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/LinkReceived" }
            examples:
              link:
                summary: As it stands in the mail
                value: { link: "https://candour.example.org/join/ashmere/mJ3cW1x0mQk7Jm0cG1Z5Yw8b2r4t6u8i0o2p4a6s8d0" }
      responses:
        "200":
          description: They have come in.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JoinedPartnership" }
        "202":
          description: The business unit has been asked to confirm the account. The caller has no access yet.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/JoinedPartnership" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /operator/partnerships:
    get:
      operationId: listOpenedPartnerships
      tags: [operator]
      summary: Every partnership of the service by name, and nothing of what it does
      responses:
        "200":
          description: All of them, by name.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OpenedPartnerships" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: openPartnership
      tags: [operator]
      summary: Open a partnership
      description: |
        It is open at once, with the first version of its policy from a template. The link is for the person who runs it
        first: it works once, and is answered this once.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PartnershipToOpen" }
            examples:
              children:
                summary: One that begins with the national core for children
                value: { name: Ashmere Safeguarding Partnership, region: england-and-wales, template: children, person: Jo Hartley, agency: council, post: business-manager }
      responses:
        "201":
          description: The link for whoever runs it first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FirstLink" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /operator/partnerships/{opened}/link:
    parameters:
      - $ref: "#/components/parameters/opened"
    post:
      operationId: makeFirstLink
      tags: [operator]
      summary: Make a new link for whoever runs the partnership first
      description: It ends the one before. Once somebody has come in there is none.
      responses:
        "201":
          description: The new link.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FirstLink" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /operator/partnerships/{opened}/closing:
    parameters:
      - $ref: "#/components/parameters/opened"
    post:
      operationId: closePartnership
      tags: [operator]
      summary: Close a partnership, or open it again
      description: Nobody writes in a closed one, and everybody reads as before. The same again changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PartnershipClosing" }
            examples:
              close:
                summary: Close it
                value: { closed: true }
      responses:
        "200":
          description: How it is now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PartnershipClosing" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getDesk
      tags: [partnerships]
      summary: What the signed-in person holds in a partnership
      responses:
        "200":
          description: Their capacities in words, and the framework in force today.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Desk" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listFrameworks
      tags: [partnerships]
      summary: Every published version of the partnership's framework
      responses:
        "200":
          description: Oldest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FrameworkVersions" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    get:
      operationId: getFramework
      tags: [partnerships]
      summary: One version with its text as published
      responses:
        "200":
          description: The version and its text in YAML.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Framework" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/trial:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: tryFramework
      tags: [partnerships]
      summary: Try a framework with its examples; nothing is stored
      description: |
        The document is read and checked as for publishing, and each of its examples is played by the engine. The answer lists
        every defect with its place, and what came of every example. An example that does not hold is no failure of the request.
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "A framework in YAML, at most 1 MB." }
      responses:
        "200":
          description: Every defect and what came of every example.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Trial" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/trial/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: tryText
      tags: [policy]
      summary: Try a text of your own on every running case
      description: |
        For the business unit; 404 for others. What would be proposed with it is tried: what versions have changed since the text was
        taken is in it. It goes on after the answer: read the same address until `state` is no longer `running`. Nothing changes for any
        case, and no draft comes of it. The next text that you try takes its place.
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "The whole document in YAML, at most 1 MB." }
      responses:
        "202":
          description: It has begun.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    get:
      operationId: getTriedText
      tags: [policy]
      summary: What your text would change for the running cases
      responses:
        "200":
          description: How far it has come, and what it found.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/trial:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    post:
      operationId: tryExamples
      tags: [partnerships]
      summary: Play examples against a published version; nothing is stored
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "A document with partnership and examples, at most 1 MB." }
      responses:
        "200":
          description: Every defect and what came of every example.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Trial" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/policy:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "1" }
    get:
      operationId: getPolicy
      tags: [partnerships]
      summary: One version in plain words, each statement with its rule
      description: |
        What the service works by, said in words for people who know the partnership's documents. Every statement stands below the
        rule it rests on, with the rule's words, its place in the document, its level, and the reading taken where the document is
        unclear. As data, or in Markdown when `Accept` asks for `text/markdown`.
      responses:
        "200":
          description: The policy in words.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Policy" }
            text/markdown:
              schema: { type: string }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: tryOnCases
      tags: [partnerships]
      summary: Try a version on every running case
      description: |
        For the business unit; 404 for others. It goes on after the answer: read the same address until `state` is no longer
        `running`. Nothing changes for any case.
      responses:
        "202":
          description: It has begun.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    get:
      operationId: getTriedOnCases
      tags: [partnerships]
      summary: What a version would change for the running cases
      description: |
        For the business unit and who scrutinises; 404 for others, and where nobody has tried it. All cases are counted. Those
        that do not open for the caller are in `others` and in no list.
      responses:
        "200":
          description: How far it has come, and what it found.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/cases/stop:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: stopTrying
      tags: [partnerships]
      summary: Stop trying a version; what was found until then stays
      responses:
        "200":
          description: How far it had come.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/moves:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: moveCases
      tags: [partnerships]
      summary: Let running cases go by the version in force
      description: |
        For the business unit, once the version was tried on the running cases. Each case goes by it from an entry of its own,
        one after the other, after the answer. What was judged stays judged by the version of then.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CasesToMove" }
            examples:
              two:
                summary: Two cases
                value: { cases: [KE-2026-0007, KE-2026-0012] }
              all:
                summary: All that can
                value: {}
      responses:
        "202":
          description: It has begun.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Moves" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    get:
      operationId: getMoves
      tags: [partnerships]
      summary: How far cases have come to go by a version
      description: For the business unit and who scrutinises; 404 for others.
      responses:
        "200":
          description: The last time that cases were moved to it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Moves" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/moves/stop:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a published version.
        schema: { type: string, example: "2" }
    post:
      operationId: stopMoving
      tags: [partnerships]
      summary: Leave the cases that still wait on their version
      responses:
        "200":
          description: How far it had come.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Moves" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/drafts:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDrafts
      tags: [policy]
      summary: Every draft of the partnership's policy
      responses:
        "200":
          description: The newest first; none for whoever neither writes, approves nor scrutinises them.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Drafts" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: beginDraft
      tags: [policy]
      summary: Begin a draft; one is open at a time
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/NewDraft" }
            example: {}
      responses:
        "201":
          description: The draft with its text.
          headers:
            Location: { description: Where the draft is., schema: { type: string } }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Draft" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/drafts/{draft}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    get:
      operationId: getDraft
      tags: [policy]
      summary: A draft with its text, its defects and every save
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: actOnDraft
      tags: [policy]
      summary: Undo a change, set the draft aside, take it up again, bring it up to date, or throw it away
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DraftAct" }
            example: { do: undo, revision: 3 }
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/drafts/{draft}/text:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    put:
      operationId: writeDraft
      tags: [policy]
      summary: Write the text of a draft
      description: |
        The text was made from the revision whose ETag is sent. What others saved meanwhile stays; only where both changed one part
        nothing is saved, and the answer says which.
      parameters:
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "The whole document in YAML, at most 1 MB." }
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/drafts/{draft}/examples:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    put:
      operationId: writeDraftExamples
      tags: [policy]
      summary: Write the examples beside a draft
      description: |
        The text was made from the revision whose ETag is sent. What others saved meanwhile stays; only where both changed one part
        nothing is saved, and the answer says which.
      parameters:
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/yaml:
            schema: { type: string, description: "The whole document in YAML, at most 1 MB." }
      responses:
        "200": { $ref: "#/components/responses/DraftNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/DraftChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/drafts/{draft}/trial:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    post:
      operationId: tryDraft
      tags: [policy]
      summary: Try a draft on every running case
      description: |
        For the business unit; 404 for others. It goes on after the answer: read the same address until `state` is no longer
        `running`. Nothing changes for any case. `sha256` is that of the text that is tried. A draft with a defect is tried on none.
      responses:
        "202":
          description: It has begun.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    get:
      operationId: getTriedDraft
      tags: [policy]
      summary: What a draft would change for the running cases
      responses:
        "200":
          description: How far it has come, and what it found.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RunningCases" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/sandbox:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getSandbox
      tags: [policy]
      summary: The sandbox in which the partnership tries its policy
      description: |
        404 where none is open. What is done in it is asked for by its id, as in any other partnership: the caller is there whom they
        play, and nobody else.
      responses:
        "200":
          description: Its clock, its text and its people.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: openSandbox
      tags: [policy]
      summary: Open a new sandbox
      description: |
        For the business unit; 404 for others. It goes by the newest save of the draft that is named, which must have no defect, or
        else by the policy in force. The caller plays the first of those who run it.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxToOpen" }
            examples:
              inForce:
                summary: By the policy in force
                value: {}
              draft:
                summary: By a draft
                value: { draft: 01kd6w3y8rq3n9v4t5b6c7d8e9 }
      responses:
        "201":
          description: It is open.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/sandbox/clock:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: forwardSandbox
      tags: [policy]
      summary: Put the clock of the sandbox forward
      description: It never goes back. The next thing due is that of whom the caller plays.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxClock" }
            example: { forward: next-due }
      responses:
        "200":
          description: The sandbox as it is then.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/sandbox/part:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: playInSandbox
      tags: [policy]
      summary: Be another of the people of the sandbox
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SandboxPart" }
            example: { plays: business-manager }
      responses:
        "200":
          description: The sandbox, where the caller is that person from now on.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sandbox" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/sandbox/closing:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: closeSandbox
      tags: [policy]
      summary: Close the sandbox
      description: For the business unit. Nobody enters it any more. 404 where none is open.
      responses:
        "200":
          description: It is closed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PartnershipClosing" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/drafts/{draft}/proposal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/draft"
    post:
      operationId: sendDraft
      tags: [policy]
      summary: Send a draft for approval as the next version
      description: |
        Its number, its day and what has changed are written into the text, and every example is played. A draft with a defect or an
        example that does not hold is refused, with all of them.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DraftSent" }
            example: { revision: 4, inForceFrom: "2026-04-01", summary: The quorum gains the health partner. }
      responses:
        "200":
          description: How the version stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/proposals:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: proposeText
      tags: [policy]
      summary: Send a text of your own for approval as the next version
      description: |
        It is made on the version that holds until its day: what versions have changed since the text was taken stays. From which one it
        was taken, its `version` says, or else the text itself. What would be undone is refused, with each sentence, unless `undoes` is
        true. Refused, it leaves nothing behind.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ProposedText" }
            example: { text: "partnership: kent ...", inForceFrom: "2026-04-01", summary: The quorum gains the health partner. }
      responses:
        "200":
          description: How the version stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/proposals/{version}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    get:
      operationId: getProposal
      tags: [policy]
      summary: A version, and whether it waits for approval
      responses:
        "200":
          description: The version, with the hash of the text that is to be approved.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/proposals/{version}/answer:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    post:
      operationId: answerProposal
      tags: [policy]
      summary: Approve exactly that text, or return it with the reason
      description: |
        By somebody who never wrote in it: whom the version in force names, else somebody else of the business unit. People are known by
        their accounts; whether two accounts are one person's cannot be known, so an approval under the name of somebody who wrote in it is marked.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ProposalAnswer" }
            example: { answer: approve, sha256: 0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f0f }
      responses:
        "200":
          description: How the version stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/policy/readings:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: confirmReading
      tags: [policy]
      summary: Confirm how the policy in force reads a rule
      description: |
        Where a source is unclear, a rule says which reading was taken (`assumed`). The business unit confirms it; the partnership's own
        record keeps who did and when. Confirmed again, nothing changes.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ConfirmedReading" }
            example: { rule: NC-12 }
      responses:
        "200":
          description: The version whose reading it is.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/policy/update:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPolicyUpdate
      tags: [policy]
      summary: A newer bundled version of the partnership's framework, with its differences
      description: >
        An upgrade of the service never changes a policy. To take the offer, begin a draft with
        `bundled` and send it for approval. For those who write, approve or scrutinise drafts.
      responses:
        "200":
          description: The offer, if there is one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyUpdate" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/templates:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listTemplates
      tags: [policy]
      summary: The templates that ship with the service
      description: A draft can begin with one, and a version can be compared with one.
      responses:
        "200":
          description: First the one that the partnership's policy began with.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyTemplates" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/templates/{template}/comparison:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: template
        in: path
        required: true
        description: A template, as the list of them names it.
        schema: { type: string, example: children }
    get:
      operationId: compareWithTemplate
      tags: [policy]
      summary: What a version says otherwise than a template, in sentences
      description: The partnership's own name, region and day are filled into the template first.
      parameters:
        - name: version
          in: query
          description: The number of the version. Without it, the one in force.
          schema: { type: integer, minimum: 1 }
      responses:
        "200":
          description: Each sentence that differs, as the template has it and as the version has it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TemplateCompared" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/withdrawal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    post:
      operationId: withdrawFramework
      tags: [policy]
      summary: Withdraw a version before its day
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Withdrawal" }
            example: { reason: The agencies need more time. }
      responses:
        "200":
          description: How the version stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PolicyVersion" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/frameworks/{version}/comparison:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: version
        in: path
        required: true
        description: The number of a version.
        schema: { type: string, example: "3" }
    get:
      operationId: compareFrameworks
      tags: [policy]
      summary: What a version says otherwise than another, in sentences
      parameters:
        - name: with
          in: query
          description: The number of the other version. Without it, the version that this one changes.
          schema: { type: integer, minimum: 1 }
      responses:
        "200":
          description: Each sentence that differs, as it was and as it is.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/VersionsCompared" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/find:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: findCases
      tags: [cases]
      summary: Find cases by reference, name or word
      description: >
        Searches what the caller may see of cases, returns, minutes and file names, and their own notes.
        It is a POST to keep names out of URLs. The access log of each case found records the search,
        but not its text.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ToFind" }
            example: { text: "Zoe O'Brien" }
      responses:
        "200":
          description: One page of up to 25 cases and 25 meetings, the newest first. Cases found by name come before those found by text.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FoundCases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/subject-access/search:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: searchForPerson
      tags: [subject-access]
      summary: Search for a person
      description: >
        Searches cases, returns, minutes, file names, the caller's own notes and the partnership's people.
        For the business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PersonSearch" }
            example: { names: ["Zoe O'Brien", "Zoe Reed"], born: "1988-05-14" }
      responses:
        "200":
          description: One page of up to 25 records. Cases about the person come first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PersonSearchResults" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/subject-access/preview:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewBundle
      tags: [subject-access]
      summary: List the files and names in a selection
      description: >
        Use it to choose files to leave out and names to redact.
        For the business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/BundleSelection" }
            example: { names: ["Zoe O'Brien"], records: [{ id: "case:NS-2026-0007", include: whole }] }
      responses:
        "200":
          description: The files, and the names that the service knows.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/BundlePreview" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/subject-access/bundle:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: getBundle
      tags: [subject-access]
      summary: Download the full bundle
      description: >
        An index, a Word document for each record, and the attachments. Nothing is redacted.
        For the business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/BundleSelection" }
            example: { names: ["Zoe O'Brien"], records: [{ id: "case:NS-2026-0007", include: whole }] }
      responses:
        "200":
          description: A zip file.
          content:
            application/zip:
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/subject-access/redacted-bundle:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: getRedactedBundle
      tags: [subject-access]
      summary: Download the redacted copy
      description: >
        The same documents without the chosen names. Attachments are left out and listed in the index.
        For the business unit only. Recorded in the access log, without the names.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/RedactedBundleSelection" }
            example: { names: ["Zoe O'Brien"], records: [{ id: "case:NS-2026-0007", include: whole }], redact: ["Sam Reed"] }
      responses:
        "200":
          description: A zip file.
          content:
            application/zip:
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/referred-before:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: findReferredBefore
      tags: [cases]
      summary: Whether the same person seems to have been referred before
      description: >
        Send the facts of a referral before you make it. It finds cases about somebody of that name and no other day of
        birth, among those that open for the caller. The access log of each case found records a search. Takes at most 256 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ToRefer" }
            example: { facts: { subject-name: "Zoe O'Brien" } }
      responses:
        "200":
          description: Those cases; none where the facts name nobody.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/FoundCases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/work:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getWork
      tags: [cases]
      summary: What is due, soonest first
      parameters:
        - name: mine
          in: query
          description: Only what the signed-in person owes.
          schema: { type: boolean, default: false }
        - name: capped
          in: query
          description: >-
            Count no further than 1,000, or the page after this one, so that the answer is as quick with
            any number of cases. A count of 1,001 then means more than 1,000, and `more` says the same of `total`.
          schema: { type: boolean, default: false }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of what is due, with counts and the meetings ahead.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Work" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/spreadsheets/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getCasesSheet
      tags: [cases]
      summary: The cases as a spreadsheet
      description: All that open for the signed-in person, the newest first.
      parameters:
        - { name: text, in: query, description: Only cases whose reference begins with this., schema: { type: string, default: "" } }
      responses:
        "200":
          description: An Excel workbook, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/spreadsheets/deadlines:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getDeadlinesSheet
      tags: [cases]
      summary: What is due as a spreadsheet
      description: All of it, the soonest first.
      parameters:
        - { name: mine, in: query, description: Only what the signed-in person owes., schema: { type: boolean, default: false } }
        - { name: due, in: query, description: By when., schema: { type: string, enum: [all, overdue, week], default: all } }
      responses:
        "200":
          description: An Excel workbook, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/spreadsheets/actions:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getActionsSheet
      tags: [cases]
      summary: What is to change after reviews as a spreadsheet
      description: Each case that is shown says that it was read.
      parameters:
        - { name: agency, in: query, description: The agency that owes them., schema: { type: string, maxLength: 200 } }
        - { name: type, in: query, description: The type of review that they came from., schema: { type: string, maxLength: 200 } }
        - { name: which, in: query, description: How far they have come., schema: { type: string, enum: [open, overdue, waiting, closed, all], default: open } }
        - { name: text, in: query, description: Words that they hold., schema: { type: string, maxLength: 200 } }
      responses:
        "200":
          description: An Excel workbook, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/spreadsheets/figures:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getFiguresSheet
      tags: [scrutiny]
      summary: The figures of a period as a spreadsheet
      description: What its reviews come to by kind, and one by one. For who scrutinises there or holds a post of the business unit; 404 for others.
      parameters:
        - { name: from, in: query, description: "The first day on which a referral was received; unless given, a year before the last.", schema: { type: string, format: date } }
        - { name: to, in: query, description: The last such day; today unless given., schema: { type: string, format: date } }
      responses:
        "200":
          description: An Excel workbook, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /scrutiny:
    get:
      operationId: compare
      tags: [scrutiny]
      summary: Partnerships side by side, in shared terms
      description: >
        The partnerships in which the signed-in person holds a post that scrutinises; 404 when there
        is none. Numbers from 1 to 4 are withheld. Each partnership's record says that it was read.
      parameters:
        - name: from
          in: query
          description: The first day on which a referral was received; unless given, a year before the last.
          schema: { type: string, format: date }
        - name: to
          in: query
          description: The last such day; today unless given.
          schema: { type: string, format: date }
      responses:
        "200":
          description: One row for each kind of review of each partnership.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyFigures" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/scrutiny:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReviews
      tags: [scrutiny]
      summary: The reviews behind the figures of one partnership
      description: For who scrutinises there or holds a post of the business unit; 404 for others.
      parameters:
        - name: from
          in: query
          description: The first day on which a referral was received; unless given, a year before the last.
          schema: { type: string, format: date }
        - name: to
          in: query
          description: The last such day; today unless given.
          schema: { type: string, format: date }
      responses:
        "200":
          description: The reviews, one by one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ScrutinyReviews" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/scrutiny/samples:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listSamples
      tags: [scrutiny]
      summary: The samples that were drawn for audits, the newest first
      description: For who scrutinises there or holds a post of the business unit; 404 for others. The reading is recorded.
      responses:
        "200":
          description: The samples, each with all that is needed to draw it again but its cases, as far as it is shown to the caller.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Samples" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: drawSample
      tags: [scrutiny]
      summary: Draw a sample of cases for an audit
      description: |
        For who scrutinises there. Each case there is to draw from has a number: SHA-256 of the seed, a space and its
        reference. Those with the lowest numbers are drawn. It is an entry of the partnership's own journal, which nobody
        takes back. Where there is no case to draw from it is refused.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SampleToDraw" }
            examples:
              rapid-reviews:
                summary: Seven of the cases of a year that have a rapid review
                value: { from: "2025-04-01", to: "2026-03-31", concept: rapid review, size: 7, seed: "48213377" }
      responses:
        "201":
          description: The sample. `Location` is its address.
          headers:
            Location: { schema: { type: string, format: uri-reference }, description: "The address of the sample, as a path of this service." }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sample" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/scrutiny/samples/{place}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The place of its entry in the partnership's own journal.
        schema: { type: integer, format: int64, minimum: 1 }
    get:
      operationId: getSample
      tags: [scrutiny]
      summary: A sample with its cases, and what drawing it again finds
      description: |
        For who scrutinises there or holds a post of the business unit; 404 for others. It is recorded in each of its
        cases that this was read. Where the cases there are to draw from are not the same as then, it is not drawn again:
        that would be another sample.
      responses:
        "200":
          description: The cases that were drawn and open for the caller, in the order of the draw.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Sample" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCases
      tags: [cases]
      summary: A page of cases, the newest first, or those that changed
      description: |
        Each answer has a `mark`. Given back as `since` it gets the cases in which something was recorded since, at most 100,
        and the next mark. While `more` is true there are more to be read at once.
        Nothing is missed, and a case may come again. `since=0` begins with the first change there was. Once other cases open
        for the caller, because they hold something else, all that open are told again.
      parameters:
        - name: since
          in: query
          description: The `mark` of an earlier answer, or 0. It goes without `text` and `page`.
          schema: { type: string, pattern: "[0-9]{1,18}(-[0-9a-f]{16})?", example: 1042-5f0c1b7e9a3d2468 }
        - name: text
          in: query
          description: Only cases whose reference begins with this.
          schema: { type: string, default: "" }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of cases.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Cases" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: refer
      tags: [cases]
      summary: Refer, so that a new case begins with its first review
      description: Takes at most 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Referral" }
            example:
              type: child-rapid-review
              agency: council
              facts: { child: true, abuse-or-neglect-known-or-suspected: true, born: "2019-03-04" }
              answers: { summary: A child was seriously injured at home. }
              basis: report
              happened: "2026-01-14"
      responses:
        "201":
          description: The case as it now stands. `Location` is its address.
          headers:
            Location: { schema: { type: string, format: uri-reference }, description: "The address of the case, as a path of this service." }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/referral-forms:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getReferralForms
      tags: [cases]
      summary: What a referral asks for
      description: |
        By the policy in force today, for each type of review: what belongs into `facts` and into `answers` of a referral, what it
        takes, whether it is needed, and on what that turns. It may change with the next version of the policy.
      responses:
        "200":
          description: A form for each type of review.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ReferralForms" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listRetention
      tags: [retention]
      summary: What is past its time, and what is on hold
      description: For the business unit; 404 for others. Of cases, those that open for the caller.
      responses:
        "200":
          description: Both.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/RetentionList" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention/cases/{reference}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getRetentionOfCase
      tags: [retention]
      summary: How long a case is kept, its hold, and what erasing it would remove
      description: For the business unit; 404 for others.
      responses:
        "200":
          description: How it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Retention" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention/cases/{reference}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: retainCase
      tags: [retention]
      summary: Put a case on hold, lift the hold, or erase it
      description: "For the business unit. `do` says which. Takes at most 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/RetentionEntry" }
            examples:
              hold:
                summary: Keep it for an inquiry
                value: { do: place-hold, reason: The inquiry has asked for it. }
              erase:
                summary: Erase it for good
                value: { do: erase-record, confirm: cannot be undone }
      responses:
        "200":
          description: How it stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Retention" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention/bodies/{body}/meetings/{meeting}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getRetentionOfMeeting
      tags: [retention]
      summary: How long a meeting is kept, its hold, and what erasing it would remove
      description: For the business unit; 404 for others.
      responses:
        "200":
          description: How it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Retention" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention/bodies/{body}/meetings/{meeting}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    post:
      operationId: retainMeeting
      tags: [retention]
      summary: Put a meeting on hold, lift the hold, or erase it
      description: "For the business unit. `do` says which. Takes at most 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/RetentionEntry" }
            examples:
              hold:
                summary: Keep it for an inquiry
                value: { do: place-hold, reason: The inquiry has asked for it. }
              erase:
                summary: Erase it for good
                value: { do: erase-record, confirm: cannot be undone }
      responses:
        "200":
          description: How it stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Retention" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/erasure/cases/{reference}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listStoredDataOfCase
      tags: [retention]
      summary: List what can be erased of a case, and preview an erasure
      description: For the business unit; 404 for others. Items are described without their text.
      parameters:
        - { name: items, in: query, description: "Item ids, separated by commas. Adds `impact` to the response.", schema: { type: string } }
      responses:
        "200":
          description: What is stored.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StoredData" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: eraseStoredDataOfCase
      tags: [retention]
      summary: Erase stored data of a case
      description: "For the business unit, also in a closed partnership. Erases all of the items or none. Takes at most 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/EraseItems" }
            examples:
              erase:
                summary: Erase one item for good
                value: { items: [01kd6w3y8rq3n9v4t5b6c7d8e9], reason: It is about another family., confirm: cannot be undone }
      responses:
        "200":
          description: What is left.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StoredData" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/erasure/bodies/{body}/meetings/{meeting}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: listStoredDataOfMeeting
      tags: [retention]
      summary: List what can be erased of a meeting, and preview an erasure
      description: For the business unit; 404 for others. Items are described without their text.
      parameters:
        - { name: items, in: query, description: "Item ids, separated by commas. Adds `impact` to the response.", schema: { type: string } }
      responses:
        "200":
          description: What is stored.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StoredData" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: eraseStoredDataOfMeeting
      tags: [retention]
      summary: Erase stored data of a meeting
      description: "For the business unit, also in a closed partnership. Erases all of the items or none. Takes at most 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/EraseItems" }
            examples:
              erase:
                summary: Erase one item for good
                value: { items: [01kd6w3y8rq3n9v4t5b6c7d8e9], reason: It is about another family., confirm: cannot be undone }
      responses:
        "200":
          description: What is left.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StoredData" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/erasure:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listStoredDataOfPartnership
      tags: [retention]
      summary: List what can be erased of the partnership outside its cases and meetings, and preview an erasure
      description: For the business unit; 404 for others. Items are described without their text.
      parameters:
        - { name: items, in: query, description: "Item ids, separated by commas. Adds `impact` to the response.", schema: { type: string } }
      responses:
        "200":
          description: What is stored.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StoredData" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: eraseStoredDataOfPartnership
      tags: [retention]
      summary: Erase stored data of the partnership outside its cases and meetings
      description: "For the business unit, also in a closed partnership. Erases all of the items or none. Takes at most 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/EraseItems" }
            examples:
              erase:
                summary: Erase one item for good
                value: { items: [01kd6w3y8rq3n9v4t5b6c7d8e9], reason: It is about another family., confirm: cannot be undone }
      responses:
        "200":
          description: What is left.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/StoredData" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention/people:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: person, in: query, required: true, description: "Their id, as the list of people has it.", schema: { type: string } }
    get:
      operationId: getRetentionOfPerson
      tags: [retention]
      summary: How long what is known of a person is kept, its hold, and what erasing it would remove
      description: For the business unit; 404 for others.
      responses:
        "200":
          description: How it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Retention" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/retention/people/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - { name: person, in: query, required: true, description: "Their id, as the list of people has it.", schema: { type: string } }
    post:
      operationId: retainPerson
      tags: [retention]
      summary: Put what is known of a person on hold, lift the hold, or erase it
      description: "For the business unit. `do` says which. Takes at most 128 kB."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/RetentionEntry" }
            examples:
              hold:
                summary: Keep it for an inquiry
                value: { do: place-hold, reason: The inquiry has asked for it. }
              erase:
                summary: Erase it for good
                value: { do: erase-record, confirm: cannot be undone }
      responses:
        "200":
          description: How it stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Retention" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/callbacks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listCallbacks
      tags: [callbacks]
      summary: The programs that are told when a case changes, and what did not get through
      description: For the business unit; 404 for others.
      responses:
        "200":
          description: Both.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Callbacks" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: tellProgram
      tags: [callbacks]
      summary: Have a program told when a case changes
      description: |
        For the business unit. The program is told of cases that open for the caller, by a POST with the schema `ToldChange`,
        signed as the Standard Webhooks specification has it. The answer holds the secret this once: not again where the same
        key is sent twice. An address inside the network of this service is refused, unless whoever runs it has allowed its host.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ProgramToTell" }
            example: { address: "https://cases.example.org/told", kinds: [ case-referred, decision-made ] }
      responses:
        "201":
          description: All callbacks as they are now, with the secret of the new one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Callbacks" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/callbacks/{callback}/secret:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/callback"
    post:
      operationId: renewCallbackSecret
      tags: [callbacks]
      summary: Give a program another secret
      description: For the business unit. For one more day each message is signed with the secret before, too.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      responses:
        "200":
          description: All callbacks as they are now, with the new secret.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Callbacks" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/callbacks/{callback}/end:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/callback"
    post:
      operationId: endCallback
      tags: [callbacks]
      summary: Tell a program no more
      description: For the business unit. What waits for it is not sent either.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      responses:
        "200":
          description: All callbacks as they are now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Callbacks" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/callbacks/again:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: tellAgain
      tags: [callbacks]
      summary: Tell a program again of a change that did not get through
      description: For the business unit.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ChangeToTell" }
            example: { change: 01kc0t9x4c0000000000000000 }
      responses:
        "200":
          description: All callbacks as they are now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Callbacks" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCase
      tags: [cases]
      summary: A case with its assessment
      description: |
        Facts, tests part by part, steps, deadlines each with its reckoning, obligations, what may
        be done next, and what is refused and why.
      parameters:
        - name: knownAt
          in: query
          description: >-
            As known at this instant, or at the end of this day. Entries recorded later are not seen.
            It cannot lie in the future.
          schema: { $ref: "#/components/schemas/When" }
        - $ref: "#/components/parameters/ifNoneMatch"
      responses:
        "200":
          description: The case.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
            Candour-Answer-Tag: { $ref: "#/components/headers/AnswerTag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseFile" }
        "304": { $ref: "#/components/responses/TheSame" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/parts:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getCaseParts
      tags: [cases]
      summary: Only some parts of a case
      description: Each part is as in the whole case, and so is the ETag. It counts as a reading of the case.
      parameters:
        - name: only
          in: query
          required: true
          description: >-
            The parts, with commas between them. `reviews` is each review without its `tests`, `steps` and
            `next`. Each of those three brings the reviews with it, the last two also `itself`.
          style: form
          explode: false
          schema: { type: array, minItems: 1, items: { $ref: "#/components/schemas/CasePart" } }
        - name: knownAt
          in: query
          description: As for the whole case.
          schema: { $ref: "#/components/schemas/When" }
        - $ref: "#/components/parameters/ifNoneMatch"
      responses:
        "200":
          description: Those parts.
          headers:
            ETag: { $ref: "#/components/headers/ETag" }
            Candour-Answer-Tag: { $ref: "#/components/headers/AnswerTag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/CaseParts" }
        "304": { $ref: "#/components/responses/TheSame" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordOnCase
      tags: [cases]
      summary: Record an entry in the journal of a case
      description: |
        `do` says which. `decide`, `endorse`, `escalate-disagreement`, `settle-disagreement`,
        `correct` and `erase` rest on what was seen and need `If-Match`. Takes at most 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/CaseEntry" }
            examples:
              do-step:
                summary: Say that a duty was done
                value: { do: do-step, review: r1, step: notify-panel, basis: report, happened: "2026-01-14T09:15:00Z" }
              do-duty-of-the-case:
                summary: Say that a duty of the case itself was done
                value: { do: do-step, step: death-notice }
              plan-day:
                summary: Plan the day of publication
                value: { do: plan-day, review: r1, step: publication, "on": "2026-03-14" }
              endorse:
                summary: Endorse a decision
                value: { do: endorse, review: r1, step: scrutineer, outcome: agrees, answers: { comment: Clear reasons. } }
              correct:
                summary: Correct an earlier fact
                value: { do: correct, place: 3, field: born, value: "2019-03-05" }
              erase:
                summary: Erase a name for good
                value: { do: erase, values: [{ place: 2, field: subject-name }], reason: Erasure asked for by the family and granted., confirm: cannot be undone }
      responses:
        "200": { $ref: "#/components/responses/CaseNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/CaseChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/access-requests:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: askAccess
      tags: [cases]
      summary: Ask to open a case, with a reason
      description: |
        The answer is the same whether or not there is a case of this reference, so that it tells nobody that there is one.
        Where there is one that does not open for whoever asks, the business unit gets the request. Takes at most 64 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AccessRequest" }
            example: { reference: NS-2026-0001, reason: We know a sibling of the child. }
      responses:
        "202":
          description: The request was taken.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AccessAsked" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/access:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getAccess
      tags: [cases]
      summary: Who may open a case, and why
      description: For those who answer requests, or may declare conflicts of interest about others; 404 for everybody else.
      responses:
        "200":
          description: Everybody for whom it opens today, who asked, and who has a conflict of interest in it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Access" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/access/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    post:
      operationId: recordAccess
      tags: [cases]
      summary: Say something about who may open a case
      description: |
        `do` says what. A declared conflict of interest closes the case to that person at once, whatever they hold: they then
        get 404 for it. Nothing of the case is answered. Takes at most 64 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/AccessEntry" }
            examples:
              give-access:
                summary: Grant a request
                value: { do: give-access, person: p-1, until: "2026-03-14" }
              declare-conflict:
                summary: Declare a conflict of interest
                value: { do: declare-conflict, person: p-1, reason: A relative. }
              declare:
                summary: Declare what is asked before papers are shown
                value: { do: declare, person: p-1, declarations: [no-conflict] }
      responses:
        "200":
          description: It was recorded.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AccessSaid" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/journal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: getJournal
      tags: [cases]
      summary: The journal of a case
      description: Every entry with its verdict and hashes, and whether the chain holds over the stored bytes.
      parameters:
        - $ref: "#/components/parameters/sincePlace"
      responses:
        "200":
          description: The journal.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Journal" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/export:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: exportCase
      tags: [record]
      summary: The record of a case as a file that can be checked without this service
      description: |
        A zip with the entries as stored, their hashes, the values with their salts as far as the
        person may see them, the meeting entries that decisions rest on, the frameworks and
        calendars that judged, the signed head with Merkle paths, and a text to read. It is checked
        with `java -jar candour.jar verify FILE`. The export is recorded as a reading.
      responses:
        "200":
          description: The file.
          content:
            application/zip:
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/decisions/{place}/proof:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - name: place
        in: path
        required: true
        description: The place of the decision's entry in the journal of the case.
        schema: { type: integer, format: int64, minimum: 1 }
    get:
      operationId: proveDecision
      tags: [record]
      summary: The proof of a decision as a file that can be checked without this service
      description: |
        A zip as of `exportCase`, with what the decision rests on: the facts known then, the rules
        that were tried with their answers, attendance, quorum, votes and dissent, what was answered
        to it later, and the chain up to a signed head. Recorded as a reading.
      responses:
        "200":
          description: The file.
          content:
            application/zip:
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/heads:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listHeads
      tags: [record]
      summary: The signed heads of the partnership's record
      description: In order, at most 500 at a time. They hold hashes and counts, and nothing of any case.
      parameters:
        - name: after
          in: query
          description: The counter after which to begin.
          schema: { type: integer, format: int64, minimum: 0, default: 0 }
      responses:
        "200":
          description: The next heads.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SignedHeads" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /record/keys:
    get:
      operationId: listKeys
      tags: [record]
      summary: The public keys that heads and exports were ever signed with
      security: []
      responses:
        "200":
          description: All of them; those that sign no more stay known.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/SigningKeys" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/papers/{paper}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: paper, in: path, required: true, description: Its id in the framework., schema: { type: string, maxLength: 80 } }
    get:
      operationId: getPaper
      tags: [cases]
      summary: A paper of a review, put together from what has been answered
      description: |
        What a paper is drawn from, by when it was given, or the entries that it puts in one order. It is put together when it is
        asked for, and that is recorded. A paper that is not for whoever asks says why in `paper.restricted`, and nothing else.
      responses:
        "200":
          description: The paper.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Paper" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: listPacksOfReview
      tags: [cases]
      summary: The packs of a review
      responses:
        "200":
          description: The first one, and what was added later.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: makePackOfReview
      tags: [cases]
      summary: Make a pack, or a supplement with what has come since the last one
      description: |
        For the business unit. It is made within seconds, after this has answered: look at it until its `pages` are not 0. Refused
        where nothing has come since the last one.
      responses:
        "201":
          description: All packs. `Location` is the new one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: number, in: path, required: true, description: 1 for the first pack; those after it are supplements., schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getPackOfReview
      tags: [cases]
      summary: A pack, as far as the caller may read it
      description: That it was opened is recorded in each case that it is about.
      responses:
        "200":
          description: What it says, with the page numbers of its PDF.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}/notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: number, in: path, required: true, description: 1 for the first pack; those after it are supplements., schema: { type: integer, format: int32, minimum: 1 } }
    post:
      operationId: keepNoteOnPackOfReview
      tags: [cases]
      summary: Keep a note of one's own on a part of a pack
      description: >
        Nobody else reads it. It is refused on a part that is not shown to the caller, or that is of no case. That the pack
        was opened is recorded. Takes at most 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PackNote" }
            example: { part: 2, text: Ask about the second visit. }
      responses:
        "200":
          description: The pack, with the note.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/packs/{number}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: number, in: path, required: true, description: 1 for the first pack; those after it are supplements., schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getPdfOfReview
      tags: [cases]
      summary: The PDF of what the caller may read of a pack
      description: Not found until it is made. Ask for it by `POST` to the same address. That it was opened is recorded.
      responses:
        "200":
          description: The file, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: makePdfOfReview
      tags: [cases]
      summary: Ask for the PDF of what the caller may read of a pack
      description: It is made within seconds, after this has answered. `pdf.state` of the pack says how far it is.
      responses:
        "200":
          description: The pack as it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/letters/{letter}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: letter, in: path, required: true, description: To whom it goes., schema: { type: string, enum: [national, agency, referrer] } }
    get:
      operationId: getLetter
      tags: [cases]
      summary: A letter filled in from a case, to be finished in Word
      description: >
        Search it for "TO FILL IN". Only the national Panel is told names, and reasons as they were written. There is no
        letter to it where the policy tells it nothing of such a review. That the letter was taken is recorded.
      parameters:
        - { name: agency, in: query, description: "To which agency it goes, where `letter` is `agency`.", schema: { type: string, maxLength: 200 } }
      responses:
        "200":
          description: A Word document, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/reviews/{review}/steps/{step}/returns/{agency}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: review, in: path, required: true, description: "The id of the review, from the case.", schema: { type: string, maxLength: 80 } }
      - { name: step, in: path, required: true, description: A step that agencies answer., schema: { type: string, maxLength: 80 } }
      - { name: agency, in: path, required: true, description: Its id in the framework., schema: { type: string, maxLength: 80 } }
    get:
      operationId: getReturn
      tags: [cases]
      summary: The return of an agency, for the people of that agency
      description: To everybody else there is none until it is sent; then its answers are in the journal.
      responses:
        "200":
          description: As it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyReturn" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: writeReturn
      tags: [cases]
      summary: Save the return of an agency, send it or take it back
      description: "`do` says which. Takes at most 4 MB, since a chronology may have 5,000 entries."
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/ReturnEntry" }
            examples:
              save:
                summary: Save an answer
                value: { do: save-return, answers: { what-is-known: Seen twice in March. } }
              nothing:
                summary: Say that nothing is held
                value: { do: send-return, answer: nothing-held }
      responses:
        "200":
          description: As it stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyReturn" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/actions:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listActions
      tags: [cases]
      summary: What is to change after reviews, over all cases, the soonest first
      description: Those of cases that open for the signed-in person, and those that are theirs to do. Each case that is shown says that it was read.
      parameters:
        - { name: agency, in: query, description: The agency that owes them., schema: { type: string, maxLength: 200 } }
        - { name: type, in: query, description: The type of review that they came from., schema: { type: string, maxLength: 200 } }
        - { name: which, in: query, description: How far they have come., schema: { type: string, enum: [open, overdue, waiting, closed, all], default: open } }
        - { name: text, in: query, description: Words that they hold., schema: { type: string, maxLength: 200 } }
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of actions.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Actions" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/actions/{action}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - { name: action, in: path, required: true, description: "Its id in the case.", schema: { type: string, maxLength: 80 } }
    get:
      operationId: getAction
      tags: [cases]
      summary: An action, for its owner and for those for whom its case opens
      responses:
        "200":
          description: As it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Action" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: reportAction
      tags: [cases]
      summary: Say how far an action has come
      description: Its owner does so, or the business unit. Takes at most 128 kB.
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
          description: As it stands now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Action" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/tasks:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listOwnTasks
      tags: [cases]
      summary: What the signed-in person has set themselves to do, in whichever case
      responses:
        "200":
          description: Those that are not done, the soonest first.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OwnTasks" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listOwnNotes
      tags: [cases]
      summary: What the signed-in person notes on a case for themself
      description: >
        Nobody else reads it, and it is no part of the record. Erased answers are removed from it. It goes when the case is erased, and a week
        after they have left the partnership.
      responses:
        "200":
          description: What is still to be done, the soonest first, then the newest notes.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OwnNotes" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: keepOwnNote
      tags: [cases]
      summary: Keep a note or a task of one's own on a case
      description: Takes at most 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/OwnNoteEntry" }
            example: { text: Ring the school., by: "2026-01-16" }
      responses:
        "200":
          description: All of them as they are now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/OwnNotes" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/files:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listFilesOfCase
      tags: [cases]
      summary: The files of a case and of what is done in it, the newest first
      responses:
        "200":
          description: Those that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Files" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: attachToCase
      tags: [cases]
      summary: Attach a file
      description: |
        The body is the file itself, as `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"` sends it. What it
        is follows from its bytes. Takes 100 MB unless the service is set otherwise.
      parameters:
        - { name: name, in: query, required: true, description: "What it is called, with its ending.", schema: { type: string, example: Report.pdf } }
        - { name: review, in: query, description: "The review of the step that it belongs to. Left out for the case as a whole.", schema: { type: string } }
        - { name: step, in: query, description: "That step, or `referral`.", schema: { type: string } }
        - { name: agency, in: query, description: "Whose it is, where each involved agency answers the step.", schema: { type: string } }
        - { name: replaces, in: query, description: "The `place` of the file of which this is a new version.", schema: { type: integer, format: int64, minimum: 1 } }
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "201":
          description: The file as it was attached. `Location` is where it is downloaded.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AttachedFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
      - name: file
        in: path
        required: true
        description: The id of the file.
        schema: { type: string }
    get:
      operationId: getFileOfCase
      tags: [cases]
      summary: The file itself
      description: That it was opened is recorded. One that is still being checked for viruses is not found.
      responses:
        "200":
          description: The file, with its own type, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/agency-mails:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listAgencyMails
      tags: [cases]
      summary: When each agency last got a mail about what the case asks of it
      description: For the business unit. A reminder by hand is an entry of the journal, `agencies-asked`.
      responses:
        "200":
          description: One for each step and agency about which a mail has gone.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AgencyMails" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/notices:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listNotices
      tags: [cases]
      summary: The notices that a case asks the caller for now, and whom each reaches by mail
      description: |
        One is sent with `send-notice`. Once the mail has gone to everybody, the step is recorded as done. Where `withoutAddress` or
        `byHand` names others, tell them yourself, then record it with `do-step`.
      responses:
        "200":
          description: All of them, in the order of the framework.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Notices" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/cases/{reference}/readings:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/reference"
    get:
      operationId: listReadings
      tags: [cases]
      summary: Who has opened a case, the newest first
      description: |
        For the business unit and the scrutineer. The same opened again by the same person within a minute is one row. Lists of
        cases are not recorded.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of those who opened the case, or were refused it.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Readings" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/readings:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listReadingsOfPartnership
      tags: [people]
      summary: Who has read what is of the partnership and of no one case
      description: |
        Its figures, its samples for audits and the journal of its people, and whoever was refused because they hold nothing here;
        the newest first. For the business unit and the scrutineer.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of those who read it, or were refused.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Readings" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/refusals:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listRefusals
      tags: [people]
      summary: What was refused, the newest first
      description: |
        For the business unit and the scrutineer. It names the rules that refused, and nothing of what was typed. Attempts that rested
        on what had changed meanwhile are among them. It stands in a chain of its own, which `verify` checks.
      parameters:
        - $ref: "#/components/parameters/page"
      responses:
        "200":
          description: A page of what was refused.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Refusals" }
              example:
                refusals:
                  - at: "2026-01-14T09:15:00Z"
                    name: Ann Hughes
                    operation: decide
                    wanted: Record a decision
                    reference: NS-2026-0001
                    rules: [ { id: NS-Q-01, says: Three partners have to be there. } ]
                    changedMeanwhile: false
                page: 1
                pages: 1
                total: 1
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/meetings:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMeetings
      tags: [meetings]
      summary: The meetings of every body
      responses:
        "200":
          description: The meetings.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Meetings" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    post:
      operationId: callMeeting
      tags: [meetings]
      summary: Call a meeting of a body
      description: Takes at most 16 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MeetingCall" }
            example: { startsAt: "2026-02-02T10:00:00Z", mode: in-room }
      responses:
        "201":
          description: The meeting. `Location` is its address.
          headers:
            Location: { schema: { type: string, format: uri-reference }, description: "The address of the meeting, as a path of this service." }
            ETag: { $ref: "#/components/headers/ETag" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Meeting" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listBodies
      tags: [meetings]
      summary: The bodies of the framework in force
      responses:
        "200":
          description: The bodies.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Bodies" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    get:
      operationId: getBody
      tags: [meetings]
      summary: A body with its programme of meetings, the duties that stand with it, and its agenda
      responses:
        "200": { $ref: "#/components/responses/BodyNow" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/attendance:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
    get:
      operationId: getAttendance
      tags: [meetings]
      summary: How often the members of a body were at its meetings in the last twelve months
      description: For those who keep the meetings of the body, and for the scrutineer. To everybody else it names nobody. A meeting that was called off counts against nobody.
      responses:
        "200":
          description: A row for each member.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Attendance" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/duties:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listDuties
      tags: [meetings]
      summary: The duties outside any one review, and how they stand
      responses:
        "200":
          description: The duties, by the body with which they stand.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Duties" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/duties/{duty}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/duty"
    post:
      operationId: recordOnDuty
      tags: [meetings]
      summary: Record that a duty outside any one review was done, take that back, or erase what was said
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DutyEntry" }
            examples:
              do-duty:
                summary: Say that it was done
                value: { do: do-duty, note: Twelve decisions were looked at. }
              take-back-duty:
                summary: Take an entry back that was recorded by mistake
                value: { do: take-back-duty, place: 4 }
              erase:
                summary: Erase for good what was said when it was done
                value: { do: erase, values: [{ place: 4, field: note }], reason: It named a child., confirm: cannot be undone }
      responses:
        "200": { $ref: "#/components/responses/BodyNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMeeting
      tags: [meetings]
      summary: A meeting with items, attendance and quorum
      responses:
        "200": { $ref: "#/components/responses/MeetingNow" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordOnMeeting
      tags: [meetings]
      summary: Record an entry in the journal of a body
      description: |
        `do` says which: items, arrivals, departures, who takes the chair, interests, a decision
        with its votes and dissent, a disagreement, or an erasure in the body's journal. `decide-item`,
        `disagree-on-item`, `correct-attendance` and `erase` rest on what was seen and need `If-Match`. Takes at most 256 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MeetingEntry" }
            examples:
              arrive:
                summary: Somebody came in
                value: { do: arrive, person: p-ann, as: member, mode: remote, seat: police }
              take-chair:
                summary: Somebody who is there takes the chair
                value: { do: take-chair, person: p-ann }
              decide-item:
                summary: The body decides an item, with votes
                value:
                  do: decide-item
                  item: i1
                  option: no-review
                  answers: { rationale: The learning is already known. }
                  votes: [ { person: p-ann, seat: police, ballot: aye }, { person: p-ben, seat: icb, ballot: "no" } ]
      responses:
        "200": { $ref: "#/components/responses/MeetingNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/MeetingChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: listFilesOfMeeting
      tags: [meetings]
      summary: The files of a meeting, the newest first
      responses:
        "200":
          description: Those that the caller may see.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Files" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: attachToMeeting
      tags: [meetings]
      summary: Attach a file
      description: |
        The body is the file itself, as `curl --data-binary @Report.pdf -H "Content-Type: application/octet-stream"` sends it. What it
        is follows from its bytes. Takes 100 MB unless the service is set otherwise.
      parameters:
        - { name: name, in: query, required: true, description: "What it is called, with its ending.", schema: { type: string, example: Report.pdf } }
        - { name: replaces, in: query, description: "The `place` of the file of which this is a new version.", schema: { type: integer, format: int64, minimum: 1 } }
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary }
      responses:
        "201":
          description: The file as it was attached. `Location` is where it is downloaded.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/AttachedFile" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/files/{file}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - name: file
        in: path
        required: true
        description: The id of the file.
        schema: { type: string }
    get:
      operationId: getFileOfMeeting
      tags: [meetings]
      summary: The file itself
      description: That it was opened is recorded. One that is still being checked for viruses is not found.
      responses:
        "200":
          description: The file, with its own type, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/minutes:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listMinutes
      tags: [meetings]
      summary: The minutes that wait for the signed-in person
      responses:
        "200":
          description: Those to confirm, and those that came back to be changed.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/WaitingMinutes" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: getMinutes
      tags: [meetings]
      summary: The newest minutes of a meeting that the signed-in person may read
      description: |
        The business unit has the draft, which is made from the record, and whoever chaired what was sent to them. For the members of
        the body, and the scrutineer, there are those that were confirmed. Items of cases that do not open for the reader are left out.
      responses:
        "200": { $ref: "#/components/responses/MinutesNow" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    post:
      operationId: recordOnMinutes
      tags: [meetings]
      summary: Write in minutes, send them, confirm them or send them back
      description: |
        `do` says which. What the record says cannot be changed here: correct it there, or write beside it. Takes at most 128 kB.
        What was confirmed is erased by `erase` on the meeting, by `place` and the id of the part as `field`.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MinutesEntry" }
            examples:
              write:
                summary: Write beside what the record says of a part
                value: { do: write-minutes, part: other-business, text: The chair thanked everybody., seen: e3b0c44298fc1c14 }
              confirm:
                summary: Confirm them
                value: { do: confirm-minutes, place: 41 }
      responses:
        "200": { $ref: "#/components/responses/MinutesNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesVersion
      tags: [meetings]
      summary: One version of the minutes of a meeting
      responses:
        "200": { $ref: "#/components/responses/MinutesNow" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesPdf
      tags: [meetings]
      summary: The same as a tagged PDF
      responses:
        "200":
          description: The file, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/minutes/versions/{version}/word:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - $ref: "#/components/parameters/minutesVersion"
    get:
      operationId: getMinutesWord
      tags: [meetings]
      summary: The same as a Word document
      responses:
        "200":
          description: The file, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
    get:
      operationId: listPacksOfMeeting
      tags: [meetings]
      summary: The packs of a meeting
      responses:
        "200":
          description: The first one, and what was added later.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: makePackOfMeeting
      tags: [meetings]
      summary: Make a pack, or a supplement with what has come since the last one
      description: |
        For the business unit. It is made within seconds, after this has answered: look at it until its `pages` are not 0. Refused
        where nothing has come since the last one.
      responses:
        "201":
          description: All packs. `Location` is the new one.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Packs" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: number, in: path, required: true, description: 1 for the first pack; those after it are supplements., schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getPackOfMeeting
      tags: [meetings]
      summary: A pack, as far as the caller may read it
      description: That it was opened is recorded in each case that it is about.
      responses:
        "200":
          description: What it says, with the page numbers of its PDF.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}/notes:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: number, in: path, required: true, description: 1 for the first pack; those after it are supplements., schema: { type: integer, format: int32, minimum: 1 } }
    post:
      operationId: keepNoteOnPackOfMeeting
      tags: [meetings]
      summary: Keep a note of one's own on a part of a pack
      description: >
        Nobody else reads it. It is refused on a part that is not shown to the caller, or that is of no case. That the pack
        was opened is recorded. Takes at most 128 kB.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PackNote" }
            example: { part: 2, text: Ask about the second visit. }
      responses:
        "200":
          description: The pack, with the note.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/bodies/{body}/meetings/{meeting}/packs/{number}/pdf:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - $ref: "#/components/parameters/body"
      - $ref: "#/components/parameters/meeting"
      - { name: number, in: path, required: true, description: 1 for the first pack; those after it are supplements., schema: { type: integer, format: int32, minimum: 1 } }
    get:
      operationId: getPdfOfMeeting
      tags: [meetings]
      summary: The PDF of what the caller may read of a pack
      description: Not found until it is made. Ask for it by `POST` to the same address. That it was opened is recorded.
      responses:
        "200":
          description: The file, to be saved.
          content:
            "*/*":
              schema: { type: string, format: binary }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: makePdfOfMeeting
      tags: [meetings]
      summary: Ask for the PDF of what the caller may read of a pack
      description: It is made within seconds, after this has answered. `pdf.state` of the pack says how far it is.
      responses:
        "200":
          description: The pack as it stands.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Pack" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/closure-days:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listClosureDays
      tags: [people]
      summary: The days that a partnership closed itself, and the bank holidays of a year ahead
      description: Who does not run the partnership is answered those that count, and nothing that waits.
      responses:
        "200":
          description: All of them, in the order in which they were entered.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
    post:
      operationId: closeDays
      tags: [people]
      summary: Close a day, or all days of a period
      description: |
        For the business unit. It is an entry of the partnership's own journal. Limits in working days pass over these days
        from then on; the dates of all open cases follow within seconds. Days that have passed count only once a second
        person has agreed.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DaysToClose" }
            example: { from: "2026-12-24", until: "2026-12-31", name: "Office closed at Christmas" }
      responses:
        "200":
          description: The closed days as they are now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/closure-days/preview:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: previewClosureDays
      tags: [people]
      summary: Which dates would move if these days were closed
      description: For the business unit. Nothing is stored.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DaysToClose" }
            example: { from: "2026-12-24", until: "2026-12-31", name: "Office closed at Christmas" }
      responses:
        "200":
          description: Each date that would be another, in the cases that open for the caller.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ForetoldDates" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/closure-days/{place}/preview:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The place of the closure.
        schema: { type: integer, format: int64, minimum: 1 }
    get:
      operationId: previewClosure
      tags: [people]
      summary: Which dates would move if what waits about a closure were agreed to, or else if it were taken back
      description: For the business unit. Nothing is stored.
      responses:
        "200":
          description: Each date that would be another, in the cases that open for the caller.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ForetoldDates" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/closure-days/{place}/withdrawal:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The place of the closure.
        schema: { type: integer, format: int64, minimum: 1 }
    post:
      operationId: openDays
      tags: [people]
      summary: Take back that days were closed
      description: |
        For the business unit. Where days have passed, or something would no longer be overdue, it counts only once a second
        person has agreed.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/DaysToOpen" }
      responses:
        "200":
          description: The closed days as they are now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "429": { $ref: "#/components/responses/TooOften" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/closure-days/{place}/answer:
    parameters:
      - $ref: "#/components/parameters/partnership"
      - name: place
        in: path
        required: true
        description: The place of the entry that waits, as `asked` names it.
        schema: { type: integer, format: int64, minimum: 1 }
    post:
      operationId: answerClosureDays
      tags: [people]
      summary: Answer as the second person, or give up what one entered oneself
      description: For the business unit. Nobody agrees to what they entered themselves.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/SecondAnswer" }
      responses:
        "200":
          description: The closed days as they are now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/ClosureDays" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/mail:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: showMail
      tags: [people]
      summary: How the caller is told by mail, and what did not go out
      description: What did not go out, and who has no address, is for the business unit; everybody else gets none.
      responses:
        "200":
          description: Both.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Mail" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/mail/choice:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: chooseMail
      tags: [people]
      summary: Get one mail a day, or each by itself
      description: For the caller. Invitations to meetings and notices come at once either way.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MailChoice" }
            example: { daily: true }
      responses:
        "200":
          description: Mail as it is now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Mail" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/mail/again:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: sendAgain
      tags: [people]
      summary: Send a mail again that did not go out
      description: For the business unit.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/MailAgain" }
            example: { mail: 01kc0t9x4c0000000000000000 }
      responses:
        "200":
          description: Mail as it is now.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Mail" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/people:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: listPeople
      tags: [people]
      summary: Everybody with what they hold, held or are to hold, and the vacant seats
      description: |
        `state` and the vacancies are told of one day. What somebody may do comes from these
        appointments and is read anew with each request.
      parameters:
        - name: day
          in: query
          description: The day they are told of; today if it is left out.
          schema: { type: string, format: date, example: "2026-01-14" }
      responses:
        "200": { $ref: "#/components/responses/PeopleNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/people/entries:
    parameters:
      - $ref: "#/components/parameters/partnership"
    post:
      operationId: recordOnPeople
      tags: [people]
      summary: Record an entry in the journal of the partnership
      description: |
        `do` says which: a person's name, an invitation, how somebody is reached, an appointment, its end, that
        an entry was wrong, or an erasure.
        An appointment that a rule excludes is refused with it, also as a report. Nobody appoints
        themself. `withdraw-appointment` and `erase` rest on what was seen and need `If-Match`. Takes at most 64 kB.
      parameters:
        - $ref: "#/components/parameters/idempotencyKey"
        - $ref: "#/components/parameters/ifMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/PeopleEntry" }
            examples:
              name-person:
                summary: A person is known here
                value: { do: name-person, person: 8f14e45f, name: Ann Carter }
              invite-person:
                summary: Somebody is invited, and holds a post once they have come in
                value: { do: invite-person, address: ann.carter@example.org, name: Ann Carter, agency: icb, kind: post, post: designated-nurse, from: "2026-04-01" }
              appoint:
                summary: A person is to hold a seat for two years
                value: { do: appoint, person: 8f14e45f, agency: icb, kind: seat, body: review-panel, seat: health, from: "2026-04-01", until: "2028-03-31" }
              end-appointment:
                summary: It ends at once
                value: { do: end-appointment, appointment: 01kc0t9x4c0000000000000000, because: left }
              erase:
                summary: Erase the name of somebody who left long ago
                value: { do: erase, values: [{ place: 7, field: name }], reason: Asked for by the person and granted., confirm: cannot be undone }
      responses:
        "200": { $ref: "#/components/responses/PeopleNow" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "403": { $ref: "#/components/responses/NotYours" }
        "404": { $ref: "#/components/responses/NotFound" }
        "409": { $ref: "#/components/responses/KeyReused" }
        "412": { $ref: "#/components/responses/PeopleChanged" }
        "413": { $ref: "#/components/responses/TooLarge" }
        "415": { $ref: "#/components/responses/NotAFormat" }
        "422": { $ref: "#/components/responses/Refused" }
        "428": { $ref: "#/components/responses/TagNeeded" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /partnerships/{partnership}/people/journal:
    parameters:
      - $ref: "#/components/parameters/partnership"
    get:
      operationId: getPeopleJournal
      tags: [people]
      summary: Every entry of the partnership's own journal with its verdict and hashes
      description: For those who appoint and for the scrutineer. The reading is recorded.
      parameters:
        - $ref: "#/components/parameters/sincePlace"
      responses:
        "200":
          description: The entries in order, and whether the chain holds.
          content:
            application/json:
              schema: { $ref: "#/components/schemas/PeopleJournal" }
        "400": { $ref: "#/components/responses/BadInput" }
        "401": { $ref: "#/components/responses/NotSignedIn" }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }
  /openapi:
    get:
      operationId: getDescription
      tags: [about]
      summary: This description
      security: []
      responses:
        "200":
          description: OpenAPI in YAML.
          content:
            application/yaml:
              schema: { type: string }
        default: { $ref: "#/components/responses/AnyProblem" }
  /language/reference:
    get:
      operationId: getLanguageReference
      tags: [about]
      summary: The language that frameworks are written in, key by key
      security: []
      responses:
        "200":
          description: A section for each part, in Markdown.
          content:
            text/markdown:
              schema: { type: string }
        default: { $ref: "#/components/responses/AnyProblem" }
  /language/schema:
    get:
      operationId: getLanguageSchema
      tags: [about]
      summary: The language that frameworks are written in, as a JSON Schema
      security: []
      responses:
        "200":
          description: A JSON Schema (draft 2020-12), which an editor can check a framework by.
          content:
            application/schema+json:
              schema: { type: string }
        default: { $ref: "#/components/responses/AnyProblem" }
  /problems/{problem}:
    parameters:
      - name: problem
        in: path
        required: true
        description: The last part of a problem's type.
        schema: { type: string, example: refused }
    get:
      operationId: getProblemType
      tags: [about]
      summary: What a kind of problem means
      security: []
      responses:
        "200":
          description: A short text.
          content:
            text/plain:
              schema: { type: string }
        "404": { $ref: "#/components/responses/NotFound" }
        default: { $ref: "#/components/responses/AnyProblem" }

components:
  securitySchemes:
    signIn:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: |
        A token of the organisation's sign-in, signed with RS256 or ES256 by the issuer that this service
        trusts, for this service. `sub` is the person. Groups and roles in it are not read.

  parameters:
    partnership:
      name: partnership
      in: path
      required: true
      description: The id of a partnership in which the person holds something.
      schema: { type: string, pattern: "[a-z][a-z0-9-]{1,39}", example: northshire }
    callback:
      name: callback
      in: path
      required: true
      description: The id of a program that is told.
      schema: { type: string, example: 01kc0t9x4c0000000000000000 }
    sincePlace:
      name: since
      in: query
      description: Only entries after this place.
      schema: { type: integer, format: int64, minimum: 0, default: 0 }
    opened:
      name: opened
      in: path
      required: true
      description: The id of a partnership of the service.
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
      description: "Which version of the minutes, from 1."
      schema: { type: integer, format: int32, minimum: 1 }
    reference:
      name: reference
      in: path
      required: true
      description: The reference of a case, as people quote it.
      schema: { type: string, example: "2026-0007" }
    body:
      name: body
      in: path
      required: true
      description: The id of a body of the framework.
      schema: { type: string, example: review-panel }
    duty:
      name: duty
      in: path
      required: true
      description: The id of a duty outside any one review.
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
      description: Which page, from 1.
      schema: { type: integer, minimum: 1, default: 1 }
    idempotencyKey:
      name: Idempotency-Key
      in: header
      description: |
        Makes it safe to send the request again: the same key with the same body gives the same
        answer and records nothing twice. Scoped to partnership, person and operation. The same key
        with another body is refused.
      schema: { type: string, minLength: 8, maxLength: 80, example: 0b9f6c1e-5d0b-4d5c-9a60-8d1f6a0e7c11 }
    ifMatch:
      name: If-Match
      in: header
      description: The ETag of the state that the act rests on. One tag, in quotation marks.
      schema: { type: string, example: '"3f2a"' }
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: The `Candour-Answer-Tag` of an answer that the program has, as it came. An ETag never matches here.
      schema: { type: string, example: '"9c41"' }

  headers:
    AnswerTag:
      description: Changes with anything that this answer says, but the moment of asking. Send it back as If-None-Match.
      schema: { type: string }
    ETag:
      description: Changes with every entry. Send it back as If-Match.
      schema: { type: string }

  responses:
    TheSame:
      description: The answer would be the same, but for the moment of asking in `knownAt` and `about`. It counts as a reading.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
        Candour-Answer-Tag: { $ref: "#/components/headers/AnswerTag" }
    DraftNow:
      description: The draft as it now stands.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Draft" }
    CaseNow:
      description: The case as it now stands.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/CaseFile" }
    MeetingNow:
      description: The meeting as it now stands.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Meeting" }
    BodyNow:
      description: The body as it now stands.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Body" }
    PeopleNow:
      description: The people of the partnership as they now stand.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/People" }
    BadInput:
      description: The body is not JSON (with line and column), or fields are missing, unknown or cannot be what was sent.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
          example:
            type: /api/problems/bad-input
            title: Something in the request is not right
            status: 400
            detail: One field needs to be changed. Nothing was recorded.
            reasons:
              - { says: "“hapened” is not known here.", kind: input, remedy: "Did you mean “happened”?", field: hapened }
    NotSignedIn:
      description: No token, or one that does not hold.
      headers:
        WWW-Authenticate: { schema: { type: string }, description: The bearer challenge. }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    NotYours:
      description: Nothing the person holds here lets them do this.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    NotFound:
      description: Nothing here, or nothing here for this person. The answer does not say which.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    KeyReused:
      description: The idempotency key was sent before with another body.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    CaseChanged:
      description: The tag is not that of the present state, which the problem holds.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/CaseChangedProblem" }
    MinutesNow:
      description: The minutes as they stand.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Minutes" }
    MeetingChanged:
      description: The tag is not that of the present state, which the problem holds.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/MeetingChangedProblem" }
    PeopleChanged:
      description: The tag is not that of the present state, which the problem holds.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/PeopleChangedProblem" }
    DraftChanged:
      description: Somebody else changed the same part meanwhile. Nothing was saved; `current` has the newest draft with what clashes.
      headers:
        ETag: { $ref: "#/components/headers/ETag" }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/DraftChangedProblem" }
    TooLarge:
      description: The body is larger than this address takes.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    TooOften:
      description: This was asked too often in a short time.
      headers:
        Retry-After: { schema: { type: integer }, description: In how many seconds it may be asked again. }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    NotAFormat:
      description: The body is not sent as application/json.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    Refused:
      description: Something stands against it. Every reason is listed; nothing was recorded but the refusal.
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
          example:
            type: /api/problems/refused
            title: Refused
            status: 422
            detail: There is one reason. Nothing was recorded but the refusal.
            reasons:
              - says: "Not quorate: 2 of 3 required representatives are here. To become quorate you need the police."
                kind: rule
                remedy: Wait for the police, or adjourn the item.
                rule:
                  id: NS-Q-01
                  says: The council, the health board and the police are needed.
                  level: refuse
                  cites: { document: Northshire handbook 2025, section: Terms of reference }
    TagNeeded:
      description: The act rests on what was seen, and no If-Match was sent.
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
      description: A day in Europe/London, or a time with its offset from UTC.
      pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}(T.+)?$"
      example: "2026-01-14"
    GivenWhen:
      type: string
      maxLength: 200
      description: A day in Europe/London, or a time with its offset from UTC, in the years 1900 to 2150.
      pattern: "^(19[0-9]{2}|20[0-9]{2}|21[0-4][0-9]|2150)-[0-9]{2}-[0-9]{2}(T.+)?$"
      example: "2026-01-14"
    GivenDay:
      type: string
      format: date
      description: A day in Europe/London, in the years 1900 to 2150.
      pattern: "^(19[0-9]{2}|20[0-9]{2}|21[0-4][0-9]|2150)-[0-9]{2}-[0-9]{2}$"
      example: "2026-01-14"
    AnswerMap:
      type: object
      description: |
        Answers by the id of a fact or question of the framework: true or false, the id of an
        option, a day or time in the years 1900 to 2150, a whole number, a text of one line and at most
        200 characters, a narrative of at most 20,000, or for a group or a chronology a list of entries, each with
        answers by the id of its part. Of a date that is known in part the month and year, such as
        2019-03, or the year is an answer. Not known is `{"notKnown": true}`; where the question takes
        none for an answer, none is `{"none": true}`.
      additionalProperties: true
      example: { child: true, born: "2019-03-04", ethnicity: { notKnown: true } }
    ShownNumber:
      type: object
      description: A number, or that it (or what it leaves of the whole) is fewer than so many but not none.
      additionalProperties: false
      properties:
        value: { type: integer, format: int64 }
        fewerThan: { type: integer }
    ScrutinyFigures:
      type: object
      required: [from, to, rows]
      additionalProperties: false
      properties:
        from: { type: string, format: date }
        to: { type: string, format: date }
        rows: { type: array, items: { $ref: "#/components/schemas/ScrutinyRow" } }
    ScrutinyRow:
      type: object
      required: [partnership, name, concept, reviews, stages, concerns]
      additionalProperties: false
      properties:
        partnership: { type: string }
        name: { type: string, description: The partnership's name. }
        concept: { type: string, description: The kind of review in the terms that partnerships share. }
        reviews: { $ref: "#/components/schemas/ShownNumber" }
        stages:
          type: object
          description: "By stage: recommended, endorsed, decided, ended. A stage that none reached is left out."
          additionalProperties: { $ref: "#/components/schemas/ScrutinyDays" }
        concerns:
          type: object
          description: >
            In how many reviews it is found: late, overdue, inquorate, dissent, overridden, extended,
            unanswered.
          additionalProperties: { $ref: "#/components/schemas/ShownNumber" }
    ScrutinyDays:
      type: object
      description: Calendar days from the referral.
      required: [reached, median, fourInFive]
      additionalProperties: false
      properties:
        reached: { $ref: "#/components/schemas/ShownNumber" }
        median: { $ref: "#/components/schemas/ShownNumber" }
        fourInFive: { allOf: [ { $ref: "#/components/schemas/ShownNumber" } ], description: "Within how many days four in five of those had reached it." }
    ScrutinyReviews:
      type: object
      required: [from, to, reviews]
      additionalProperties: false
      properties:
        from: { type: string, format: date }
        to: { type: string, format: date }
        reviews: { type: array, items: { $ref: "#/components/schemas/ScrutinyReview" } }
    ScrutinyReview:
      type: object
      required: [reference, review, concept, received, days, decided, limitsInTime, concerns]
      additionalProperties: false
      properties:
        reference: { type: string }
        review: { type: string }
        concept: { type: string }
        received: { type: string, format: date }
        days:
          type: object
          description: Calendar days from the referral to each stage it reached.
          additionalProperties: { type: integer, format: int64 }
        decided: { type: array, items: { type: string }, description: What its decisions came to in shared terms. }
        limitsInTime: { type: integer }
        concerns:
          type: object
          description: How often each concern is found in it; what is not found is left out.
          additionalProperties: { type: integer }
    DaysToClose:
      type: object
      required: [from, name]
      additionalProperties: false
      properties:
        from: { $ref: "#/components/schemas/GivenDay" }
        until: { $ref: "#/components/schemas/GivenDay" }
        name: { type: string, maxLength: 60, description: "Why, in a few words, for everybody to read. It cannot be erased: name nobody." }
    DaysToOpen:
      type: object
      required: [reason]
      additionalProperties: false
      properties:
        reason: { type: string, maxLength: 20000, description: Why these days are worked after all. }
    SecondAnswer:
      type: object
      additionalProperties: false
      properties:
        agrees: { type: boolean, default: false }
        reason: { type: string, maxLength: 20000, description: "Why not, where the caller does not agree." }
    AgencyMails:
      type: object
      required: [mails]
      additionalProperties: false
      properties:
        mails: { type: array, items: { $ref: "#/components/schemas/AgencyMail" } }
    AgencyMail:
      type: object
      required: [review, step, agency, last]
      additionalProperties: false
      properties:
        review: { type: string }
        step: { type: string }
        agency: { type: string }
        last: { type: string, format: date-time }
    Notices:
      type: object
      required: [notices]
      additionalProperties: false
      properties:
        notices: { type: array, items: { $ref: "#/components/schemas/Notice" } }
    Notice:
      type: object
      required: [step, name, says, to, withoutAddress, byHand, canBeSent]
      additionalProperties: false
      properties:
        review: { type: string, description: Absent for a duty of the case itself. }
        step: { type: string }
        name: { type: string, description: What the framework calls the step. }
        says: { type: string, description: What the mail says it is about. }
        to: { type: array, description: Who gets it by mail., items: { $ref: "#/components/schemas/Unreached" } }
        withoutAddress: { type: array, description: Who is meant and has no work email address., items: { $ref: "#/components/schemas/Unreached" } }
        byHand: { type: array, description: Who else is to be told by no mail from here., items: { type: string } }
        canBeSent: { type: boolean }
        sent: { $ref: "#/components/schemas/NoticeOnItsWay" }
        told: { type: array, description: "Who was told by mail before, where others are still to be told.", items: { $ref: "#/components/schemas/Unreached" } }
    NoticeOnItsWay:
      type: object
      description: A notice that was sent, and has not gone to everybody.
      required: [since, waits, failed]
      additionalProperties: false
      properties:
        since: { type: string, format: date-time }
        waits: { type: array, description: Whom it has still to reach., items: { $ref: "#/components/schemas/Unreached" } }
        failed: { type: array, description: Whom it did not reach. Somebody has to see to it., items: { $ref: "#/components/schemas/Unreached" } }
    Mail:
      type: object
      required: [daily, notSent, unreached]
      additionalProperties: false
      properties:
        address: { type: string, description: The work email address of the caller. }
        daily: { type: boolean, description: Whether the caller gets one mail a day. }
        notSent: { type: array, items: { $ref: "#/components/schemas/MailNotSent" } }
        unreached: { type: array, description: Who holds something today and has no address., items: { $ref: "#/components/schemas/Unreached" } }
    MailNotSent:
      type: object
      required: [mail, person, references, says, remedy, since]
      additionalProperties: false
      properties:
        mail: { type: string }
        person: { type: string }
        references: { type: array, items: { type: string }, description: "The cases it is about, of those that open for the caller." }
        says: { type: string, description: Why it did not go out. }
        remedy: { type: string }
        since: { type: string, format: date-time }
        next: { type: string, format: date-time, description: When it is tried again. Without it somebody has to see to it. }
    Unreached:
      type: object
      required: [person, name]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
    MailChoice:
      type: object
      required: [daily]
      additionalProperties: false
      properties:
        daily: { type: boolean }
    MailAgain:
      type: object
      required: [mail]
      additionalProperties: false
      properties:
        mail: { type: string, maxLength: 200 }
    ChangeKind:
      type: string
      description: What kind of change of a case it is.
      enum: [case-referred, review-opened, step-done, decision-made, action-changed, answers-erased, case-changed]
    ProgramToTell:
      type: object
      required: [address]
      additionalProperties: false
      properties:
        address: { type: string, maxLength: 2000, description: "Where it takes a POST: https, from anywhere." }
        kinds:
          type: array
          description: Of which changes it is told; left out or empty means all.
          items: { $ref: "#/components/schemas/ChangeKind" }
    ChangeToTell:
      type: object
      required: [change]
      additionalProperties: false
      properties:
        change: { type: string, maxLength: 200 }
    RetentionList:
      type: object
      required: [set, past, more, held]
      additionalProperties: false
      properties:
        set: { type: boolean, description: Whether the policy says how long anything is kept. }
        past: { type: array, description: "What is past its time and not on hold, the longest past first.", items: { $ref: "#/components/schemas/KeptRecord" } }
        more: { type: boolean, description: Whether more is past its time than the 100 that are listed. }
        held: { type: array, description: "All that is on hold, past its time or not.", items: { $ref: "#/components/schemas/KeptRecord" } }
    KeptRecord:
      type: object
      description: A case, with its `reference`, a meeting, with `body` and `meeting`, or a `person`.
      required: [title, counted]
      additionalProperties: false
      properties:
        title: { type: string }
        reference: { type: string }
        body: { type: string }
        meeting: { type: string }
        person: { type: string }
        until: { type: string, format: date, description: "The last day on which it is kept. Left out while a case goes on or somebody has not left, and where the policy is silent." }
        counted: { type: string, description: "How that day is counted, or why there is none." }
        rule: { $ref: "#/components/schemas/Rule" }
        held: { type: string, format: date, description: Since when it is on hold. }
        erased: { type: string, format: date, description: When it was erased. }
    Retention:
      type: object
      required: [kept, answers, files, against]
      additionalProperties: false
      properties:
        kept: { $ref: "#/components/schemas/KeptRecord" }
        holdBy: { type: string, description: Who put it on hold. }
        holdReason: { type: string }
        answers: { type: integer, description: How many personal answers an erasure removes. }
        files: { type: integer, description: How many files it removes. }
        impact: { $ref: "#/components/schemas/ErasureImpact" }
        against: { type: array, description: "Why it cannot be erased today; empty when it can.", items: { $ref: "#/components/schemas/Reason" } }
    StoredData:
      type: object
      required: [title, items]
      additionalProperties: false
      properties:
        title: { type: string }
        items: { type: array, items: { $ref: "#/components/schemas/StoredItem" } }
        impact: { $ref: "#/components/schemas/ErasureImpact" }
    StoredItem:
      description: One answer, file or draft that can be erased.
      type: object
      required: [id, label, detail, hidden]
      additionalProperties: false
      properties:
        id: { type: string }
        place: { type: integer, format: int64, description: Its journal entry. Left out for a draft. }
        label: { type: string }
        detail: { type: string, description: Who recorded it and when. }
        hidden: { type: boolean, description: Whether the caller cannot read it. }
    ErasureImpact:
      description: What an erasure changes besides the chosen items.
      type: object
      required: [draftReturns, privateNotes, draftMinutes, packFiles, savedForms]
      additionalProperties: false
      properties:
        draftReturns: { $ref: "#/components/schemas/DraftCounts" }
        privateNotes: { $ref: "#/components/schemas/DraftCounts" }
        draftMinutes: { $ref: "#/components/schemas/DraftCounts" }
        packFiles: { type: integer, description: "Generated pack files that are deleted, and rebuilt on request." }
        savedForms: { type: integer, description: "Forms saved after a session ended. They are encrypted, so all are deleted." }
    DraftCounts:
      type: object
      required: [deleted, redacted, kept]
      additionalProperties: false
      properties:
        deleted: { type: integer }
        redacted: { type: integer, description: "Those that quote an erased answer, which is replaced by a marker." }
        kept: { type: integer, description: Those that are left unchanged. }
    EraseItems:
      type: object
      required: [items, reason, confirm]
      properties:
        items: { type: array, minItems: 1, maxItems: 100, items: { type: string, maxLength: 200 } }
        reason: { type: string, maxLength: 20000 }
        confirm: { type: string, enum: [cannot be undone] }
    RetentionEntry:
      description: "What may be done about keeping a record, told apart by `do`."
      oneOf:
        - $ref: "#/components/schemas/PlaceHold"
        - $ref: "#/components/schemas/LiftHold"
        - $ref: "#/components/schemas/EraseRecord"
      discriminator:
        propertyName: do
        mapping:
          place-hold: "#/components/schemas/PlaceHold"
          lift-hold: "#/components/schemas/LiftHold"
          erase-record: "#/components/schemas/EraseRecord"
    PlaceHold:
      description: Nothing of the record can be erased until the hold is lifted, no single answer either.
      type: object
      required: [do, reason]
      properties:
        do: { type: string, enum: [place-hold] }
        reason: { type: string, maxLength: 20000 }
    LiftHold:
      description: The hold stands no longer.
      type: object
      required: [do, reason]
      properties:
        do: { type: string, enum: [lift-hold] }
        reason: { type: string, maxLength: 20000 }
    EraseRecord:
      description: Erases all that is personal in the record, for good. Refused while it is on hold, or not past its time.
      type: object
      required: [do, confirm]
      properties:
        do: { type: string, enum: [erase-record] }
        confirm: { type: string, enum: [cannot be undone] }
    Callbacks:
      type: object
      required: [callbacks, notTold]
      additionalProperties: false
      properties:
        callbacks: { type: array, items: { $ref: "#/components/schemas/Callback" } }
        notTold: { type: array, description: "What did not get through, the newest first.", items: { $ref: "#/components/schemas/NotTold" } }
        made: { $ref: "#/components/schemas/CallbackSecret" }
    Callback:
      type: object
      required: [callback, server, kinds, by, since, silent]
      additionalProperties: false
      properties:
        callback: { type: string }
        server: { type: string, description: The server in its address. }
        kinds: { type: array, items: { $ref: "#/components/schemas/ChangeKind" } }
        by: { type: string, description: Who set it. }
        since: { type: string, format: date-time }
        silent: { type: boolean, description: "Whether they hold nothing here any more, so that it is told nothing." }
    NotTold:
      type: object
      required: [change, server, says, why, since]
      additionalProperties: false
      properties:
        change: { type: string }
        server: { type: string }
        says: { type: string, description: "What it was to be told of, in words." }
        reference: { type: string, description: "The case, where it opens for the caller." }
        why: { type: string }
        since: { type: string, format: date-time }
        next: { type: string, format: date-time, description: When it is tried again. Left out where somebody has to see to it. }
    CallbackSecret:
      type: object
      description: By this the program knows that a message is from this service. It is answered this once.
      required: [callback, secret]
      additionalProperties: false
      properties:
        callback: { type: string }
        secret: { type: string, example: whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw }
    ToldChange:
      type: object
      description: |
        What a program gets, with the headers `webhook-id` (the same however often it is tried), `webhook-timestamp` and
        `webhook-signature`. It answers with a status from 200 to 299 once it has it.
      required: [id, kind, time, partnership, link]
      properties:
        id: { type: string, description: Ids of one case are in the order of its changes. }
        kind: { type: string, description: "One of `ChangeKind`, or `program-told` in the first message, which is of no case." }
        time: { type: string, format: date-time, description: When it was recorded. }
        partnership: { type: string }
        reference: { type: string }
        link: { type: string, format: uri, description: Where the case is read in this interface. }
    ReferralForms:
      type: object
      required: [framework, agencies, forms]
      additionalProperties: false
      properties:
        framework: { type: integer, description: The version of the policy. }
        agencies: { type: array, description: Those for which the caller may refer., items: { $ref: "#/components/schemas/StepOutcome" } }
        forms: { type: array, items: { $ref: "#/components/schemas/ReferralForm" } }
    ReferralForm:
      type: object
      required: [type, name, rule, facts, answers]
      additionalProperties: false
      properties:
        type: { type: string }
        name: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
        onlyWhen: { $ref: "#/components/schemas/TurnsOn" }
        until: { type: string, format: date, description: The last day on which a referral may be received. }
        facts: { type: array, items: { $ref: "#/components/schemas/ReferralAsk" } }
        answers: { type: array, items: { $ref: "#/components/schemas/ReferralAsk" } }
    ReferralAsk:
      type: object
      required: [ask, needed]
      additionalProperties: false
      properties:
        ask: { $ref: "#/components/schemas/Ask" }
        needed: { type: boolean, description: "Whether the referral is refused without it, where it is asked." }
        onlyWhen: { $ref: "#/components/schemas/TurnsOn" }
    TurnsOn:
      type: object
      description: The cases that something is for.
      required: [facts, test]
      additionalProperties: false
      properties:
        facts: { type: array, items: { type: string }, description: The facts that decide it. }
        test: { $ref: "#/components/schemas/Finding" }
    ClosureDays:
      type: object
      required: [manages, closures, holidays, holidaysKnownUntil]
      additionalProperties: false
      properties:
        manages: { type: boolean, description: Whether the caller may close days and open them again. }
        closures: { type: array, items: { $ref: "#/components/schemas/Closure" } }
        holidays: { type: array, items: { $ref: "#/components/schemas/BankHoliday" } }
        holidaysKnownUntil: { type: string, format: date, description: "Up to this day bank holidays are published. What is counted past it may still move." }
    Closure:
      type: object
      required: [place, from, until, name, state, recorded]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, description: "Of its entry in the partnership's own journal." }
        from: { type: string, format: date }
        until: { type: string, format: date, description: The last day. }
        name: { type: string }
        state:
          type: string
          enum: [to-close, closed, to-open, open]
          description: "`to-close` and `to-open` wait for a second person; until then the days are open, or closed, as before."
        recorded: { type: string, format: date-time }
        asked: { type: integer, format: int64, description: The place of the entry that waits for a second person. }
    BankHoliday:
      type: object
      required: [day, name]
      additionalProperties: false
      properties:
        day: { type: string, format: date }
        name: { type: string }
    ForetoldDates:
      type: object
      required: [from, until, name, opens, second, cases, moved, outOfOrder]
      additionalProperties: false
      properties:
        from: { type: string, format: date }
        until: { type: string, format: date }
        name: { type: string }
        opens: { type: boolean, description: Whether the days would be open again. }
        second: { type: boolean, description: Whether a second person has to agree. }
        cases: { type: integer, description: How many open cases were looked at. }
        moved: { type: array, items: { $ref: "#/components/schemas/MovedDate" } }
        outOfOrder: { type: array, description: "What would be due only after something that has to wait for it.", items: { $ref: "#/components/schemas/OutOfOrder" } }
    OutOfOrder:
      type: object
      required: [reference, review, step, nextStep, thenBefore, nextBefore, says]
      additionalProperties: false
      properties:
        reference: { type: string }
        review: { type: string, description: Empty for duties of the case itself. }
        step: { type: string, description: What comes first. }
        nextStep: { type: string, description: "What has to wait for it, and is due sooner." }
        thenBefore: { type: string, format: date-time, description: "The first instant that would be too late for the first." }
        nextBefore: { type: string, format: date-time, description: "The same for what has to wait for it." }
        says: { type: string, description: "Both in a sentence, for people." }
    MovedDate:
      type: object
      required: [reference, review, step, stepName, rule, byLaw, owesName, change]
      additionalProperties: false
      properties:
        reference: { type: string }
        review: { type: string, description: Empty for a duty of the case itself. }
        step: { type: string }
        stepName: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
        byLaw: { type: boolean, description: "Whether its rule cites a law. Whether closed days move such a limit is for the partnership to confirm." }
        owesName: { type: string }
        change: { type: string, enum: [no-longer-overdue, becomes-overdue, moves] }
        dueBefore: { type: string, format: date-time, description: "The first instant that is too late now; absent where nothing is due." }
        thenBefore: { type: string, format: date-time, description: "The same as it would be; absent where nothing would be due." }
    SampleToDraw:
      type: object
      required: [from, to, size, seed]
      additionalProperties: false
      properties:
        from: { type: string, format: date, description: The first day on which the first referral of a case was received. }
        to: { type: string, format: date, description: The last such day. }
        concept: { type: string, description: "Only cases that have a review of this kind, in shared terms; any kind if it is left out." }
        size: { type: integer, minimum: 1, maximum: 50, description: "How many cases; where there are fewer, all are drawn." }
        seed: { type: string, pattern: "^[A-Za-z0-9-]{1,40}$", description: "What decides which. Make one by chance, or agree on one beforehand." }
    Samples:
      type: object
      required: [samples]
      additionalProperties: false
      properties:
        samples: { type: array, items: { $ref: "#/components/schemas/SampleRow" } }
    SampleRow:
      type: object
      required: [place, by, capacity, at, from, to, seed]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, description: "Of its entry in the partnership's own journal." }
        by: { type: string, description: The name of whoever drew it. }
        capacity: { type: string }
        at: { type: string, format: date-time }
        from: { type: string, format: date }
        to: { type: string, format: date }
        concept: { type: string, description: "The kind of review, in shared terms; absent where any will do." }
        size: { type: integer, description: "How many were asked for. Absent where it is not shown to the caller." }
        seed: { type: string }
        population: { type: integer, description: "How many cases there were to draw from. Absent where it is not shown to the caller." }
    Sample:
      type: object
      description: |
        Where a conflict of interest closes a case of the partnership to the caller, no figure is shown that could tell of
        it: `size` and `population` of the sample, `populationHash`, `drawn` and `repeated` are absent together. Those of a
        sample are shown that the caller drew when the case was closed to them already, since it cannot be behind them.
      required: [sample, cases]
      additionalProperties: false
      properties:
        sample: { $ref: "#/components/schemas/SampleRow" }
        populationHash: { type: string, description: "SHA-256, in hex, over the references of all cases there were to draw from: sorted, each with an end of line. Absent where it is not shown to the caller." }
        drawn: { type: integer, description: "How many were drawn. Absent where it is not shown to the caller." }
        cases: { type: array, items: { $ref: "#/components/schemas/SampleCase" }, description: "Those of them that open for the caller, in the order of the draw." }
        repeated: { $ref: "#/components/schemas/SampleAgain" }
    SampleCase:
      type: object
      required: [reference, number, concepts, notes]
      additionalProperties: false
      properties:
        reference: { type: string }
        number: { type: string, description: "By which it was drawn: SHA-256, in hex, over the seed, a space and the reference." }
        received: { type: string, format: date, description: When its first referral was received. }
        concepts: { type: array, items: { type: string }, description: Its kinds of review in shared terms. }
        notes: { type: integer, description: How many notes of a scrutineer stand in it. }
    SampleAgain:
      type: object
      description: "What drawing it again finds, for the caller, now. Absent where it is not shown to the caller."
      required: [same, population, added, gone]
      additionalProperties: false
      properties:
        same: { type: boolean, description: Whether the same cases are drawn from the same cases. }
        population: { type: integer, description: How many cases there are to draw from now. }
        added: { type: integer, description: How many of these were not among them then. }
        gone: { type: integer, description: "How many of those then are not among them now, since what is recorded of them was corrected." }
    OpenedPartnerships:
      type: object
      required: [partnerships]
      additionalProperties: false
      properties:
        partnerships:
          type: array
          items: { $ref: "#/components/schemas/OpenedPartnership" }
    OpenedPartnership:
      type: object
      required: [partnership, name, opened]
      additionalProperties: false
      properties:
        partnership: { type: string }
        name: { type: string }
        opened: { type: string, format: date-time }
        closed: { type: string, format: date-time, description: Since when it is closed. }
    PartnershipToOpen:
      type: object
      required: [name, region, template, person, agency, post]
      additionalProperties: false
      properties:
        name: { type: string, maxLength: 120 }
        region: { type: string, description: Whose bank holidays are not worked. }
        template: { type: string, description: What its policy begins with. }
        person: { type: string, maxLength: 120, description: The name of whoever runs it first. }
        agency: { type: string, description: "Whom they work for, by the id in the template." }
        post: { type: string, description: "The post by which they run it, by the id in the template." }
    LinkReceived:
      type: object
      required: [link]
      additionalProperties: false
      properties:
        link: { type: string, maxLength: 200, description: As it was received. }
    JoinedPartnership:
      type: object
      required: [partnership, awaitingConfirmation]
      additionalProperties: false
      properties:
        partnership: { type: string }
        awaitingConfirmation: { type: boolean, description: True with status 202. }
    FirstLink:
      type: object
      required: [partnership, link, until]
      additionalProperties: false
      properties:
        partnership: { type: string, description: The id that the service gave it. }
        link: { type: string, description: "For the person alone. It works once." }
        until: { type: string, format: date-time }
    PartnershipClosing:
      type: object
      required: [closed]
      additionalProperties: false
      properties:
        closed: { type: boolean }
    Sandbox:
      type: object
      required: [sandbox, now, goesBy, people]
      additionalProperties: false
      properties:
        sandbox: { type: string, description: "Its id, to ask for as any other partnership." }
        now: { type: string, format: date-time, description: By its clock. }
        goesBy:
          type: object
          description: The text of the policy that it goes by.
          required: [says]
          additionalProperties: false
          properties:
            says: { type: string, example: version 2 of your policy }
            version: { type: integer, description: "That version, or the one that the draft changes." }
            draft: { type: string, description: "The draft, where it is one." }
            revision: { type: integer, description: Which save of it. }
            savedAt: { type: string, format: date-time }
        plays: { type: string, description: "Whom the caller plays; absent until they choose." }
        people:
          type: array
          items:
            type: object
            required: [person, name]
            additionalProperties: false
            properties:
              person: { type: string }
              name: { type: string }
    SandboxToOpen:
      type: object
      additionalProperties: false
      properties:
        draft: { type: string, description: The draft to go by. }
    SandboxClock:
      type: object
      required: [forward]
      additionalProperties: false
      properties:
        forward: { type: string, enum: [day, week, next-due] }
    SandboxPart:
      type: object
      required: [plays]
      additionalProperties: false
      properties:
        plays: { type: string, description: One of its people. }
    RunningCases:
      type: object
      required: [state, sha256, by, startedAt, cases, done, there, same, others, changes, staying]
      additionalProperties: false
      properties:
        state: { type: string, enum: [running, done, stopped] }
        sha256: { type: string, description: "Of the text that was tried, in hex." }
        by: { type: string, description: The name of whoever began it. }
        startedAt: { type: string, format: date-time }
        cases: { type: integer, description: How many cases are running. }
        done: { type: integer, description: On how many it was tried. }
        there: { type: integer, description: How many of them go by it already. }
        same: { type: integer, description: How many of them stand by it as they did. }
        others: { type: integer, description: How many change or stay that do not open for the caller. }
        changes:
          type: array
          description: What becomes overdue first.
          items:
            type: object
            required: [kind, says, review, step, rule, overdue, cases, unnamed]
            additionalProperties: false
            properties:
              kind:
                type: string
                enum: [sooner, later, dated, undated, owed-by-others, comes, goes, again, done-and-gone]
              says: { type: string, description: The difference in words. }
              review: { type: string, description: The name of the type of review; empty for the case itself. }
              step: { type: string, description: Its name. }
              rule: { type: string }
              owes: { type: string, description: "Who owes it from then on, where that is what changes." }
              by: { type: string, description: "How far the last day moves, in the unit of its limit.", example: 1 working day }
              overdue: { type: boolean, description: Whether it is overdue by that. }
              cases:
                type: array
                items:
                  type: object
                  required: [reference]
                  additionalProperties: false
                  properties:
                    reference: { type: string }
                    from: { type: string, format: date, description: The last day until now. }
                    to: { type: string, format: date, description: The last day by the version that was tried. }
              unnamed:
                type: array
                description: "Cases that do not open for the caller, by their days: for whoever is asked to approve what was tried."
                items:
                  type: object
                  required: [cases]
                  additionalProperties: false
                  properties:
                    cases: { type: integer, description: How many. }
                    from: { type: string, format: date, description: The last day until now. }
                    to: { type: string, format: date, description: The last day by the version that was tried. }
        staying:
          type: array
          description: Why cases cannot go by it now.
          items:
            type: object
            required: [says, cases, unnamed]
            additionalProperties: false
            properties:
              says: { type: string }
              remedy: { type: string }
              cases: { type: array, items: { type: string } }
              unnamed: { type: integer, description: "How many others there are, for whoever is asked to approve what was tried." }
    CasesToMove:
      type: object
      additionalProperties: false
      properties:
        cases: { type: array, maxItems: 100, items: { type: string }, description: "By reference. Without any, all that can." }
    Moves:
      type: object
      required: [version, waiting, moved, stopped, refused, staying]
      additionalProperties: false
      properties:
        version: { type: integer }
        by: { type: string, description: The name of whoever began it. Absent where nobody has. }
        startedAt: { type: string, format: date-time, description: Absent where nobody has begun it. }
        waiting: { type: integer, format: int64 }
        moved: { type: integer, format: int64 }
        stopped: { type: integer, format: int64, description: How many waited when somebody stopped it. }
        refused: { type: integer, format: int64, description: How many stay on their version. }
        staying:
          type: array
          description: Those of them that open for the caller.
          items:
            type: object
            required: [reference, why]
            additionalProperties: false
            properties:
              reference: { type: string }
              why: { type: string }
    Partnerships:
      type: object
      required: [partnerships]
      additionalProperties: false
      properties:
        partnerships:
          type: array
          items: { $ref: "#/components/schemas/Partnership" }
    Partnership:
      type: object
      required: [partnership, name]
      additionalProperties: false
      properties:
        partnership: { type: string }
        name: { type: string }
    Desk:
      type: object
      required: [partnership, name, capacities, agencies, runs, framework]
      additionalProperties: false
      properties:
        partnership: { type: string }
        name: { type: string }
        capacities: { type: array, items: { type: string }, description: "What they hold there, in words." }
        agencies: { type: array, items: { type: string }, description: The agencies they work for. }
        runs: { type: boolean, description: Whether they hold a post of the business unit. }
        framework: { type: integer, description: The version in force today. }
    FrameworkVersions:
      type: object
      required: [versions]
      additionalProperties: false
      properties:
        versions:
          type: array
          items: { $ref: "#/components/schemas/FrameworkVersion" }
    FrameworkVersion:
      type: object
      required: [version, inForce, inForceFrom, publishedAt, sha256]
      additionalProperties: false
      properties:
        version: { type: integer }
        inForce: { type: boolean, description: Whether it is the one in force today. }
        inForceFrom: { type: string, format: date }
        publishedAt: { type: string, format: date-time }
        changes: { type: string, description: "What it says has changed, for the one in force." }
        sha256: { type: string, description: "Of the text as published, in hex." }
    Framework:
      type: object
      required: [version, text]
      additionalProperties: false
      properties:
        version: { $ref: "#/components/schemas/FrameworkVersion" }
        text: { type: string, description: "As published, in YAML." }
    Policy:
      type: object
      required: [partnership, version, glossaries, chapters]
      additionalProperties: false
      properties:
        partnership: { type: string, description: Its name. }
        version: { type: integer }
        glossaries: { type: array, items: { $ref: "#/components/schemas/PolicyGlossary" } }
        chapters: { type: array, items: { $ref: "#/components/schemas/PolicyChapter" } }
    PolicyGlossary:
      type: object
      required: [id, title, terms]
      additionalProperties: false
      properties:
        id: { type: string }
        title: { type: string }
        terms: { type: array, items: { $ref: "#/components/schemas/PolicyTerm" } }
    PolicyTerm:
      type: object
      required: [name, means]
      additionalProperties: false
      properties:
        name: { type: string }
        means: { type: string }
        reading: { type: string, description: "The reading taken where the document is unclear, for the partnership to confirm." }
    PolicyChapter:
      type: object
      required: [id, title, clauses, chapters]
      additionalProperties: false
      properties:
        id: { type: string, description: The same on the page of the policy. }
        title: { type: string }
        clauses: { type: array, items: { $ref: "#/components/schemas/PolicyClause" } }
        chapters: { type: array, items: { $ref: "#/components/schemas/PolicyChapter" } }
    PolicyClause:
      type: object
      required: [rule, beside, statements]
      additionalProperties: false
      properties:
        rule: { $ref: "#/components/schemas/Rule" }
        beside: { type: array, description: The rules that the same part of the framework carries with it., items: { $ref: "#/components/schemas/Rule" } }
        statements: { type: array, items: { $ref: "#/components/schemas/PolicyStatement" } }
    PolicyStatement:
      type: object
      required: [topic, says, parts, silent]
      additionalProperties: false
      properties:
        topic: { type: string, description: "What it is about, in a word or two." }
        says: { type: string, description: "A sentence, or the beginning of one that the parts complete." }
        parts: { type: array, items: { $ref: "#/components/schemas/Saying" } }
        silent: { type: boolean, description: Whether it says that the framework sets nothing. }
    Saying:
      type: object
      required: [says, parts]
      additionalProperties: false
      properties:
        says: { type: string }
        parts: { type: array, items: { $ref: "#/components/schemas/Saying" } }
    Trial:
      type: object
      required: [sound, defects, warnings, examples]
      properties:
        sound: { type: boolean, description: There is no defect and every example holds. }
        defects: { type: array, items: { $ref: "#/components/schemas/Defect" } }
        warnings:
          type: array
          description: What should be looked at and stops nothing, found in a document without defects.
          items: { $ref: "#/components/schemas/Defect" }
        examples: { type: array, items: { $ref: "#/components/schemas/ExampleResult" } }
    Defect:
      type: object
      description: One thing wrong with the document.
      required: [path, line, column, says, mend]
      properties:
        path: { type: string, description: "The keys that lead to it, with points between them." }
        line: { type: integer }
        column: { type: integer }
        says: { type: string, description: What is wrong. }
        mend: { type: string, description: What would mend it. }
    ExampleResult:
      type: object
      description: What came of one example.
      required: [id, name, line, rules, holds, differences]
      properties:
        id: { type: string }
        name: { type: string }
        line: { type: integer }
        rules: { type: array, items: { type: string }, description: The rules it speaks for. }
        holds: { type: boolean }
        differences: { type: array, items: { type: string }, description: "What came out otherwise than expected, each a sentence." }
    Drafts:
      type: object
      required: [drafts]
      additionalProperties: false
      properties:
        drafts: { type: array, items: { $ref: "#/components/schemas/DraftLine" } }
    DraftLine:
      type: object
      required: [draft, title, basedOn, state, revision]
      additionalProperties: false
      properties:
        draft: { type: string }
        title: { type: string }
        basedOn: { type: integer, description: The published version that its changes are told against. }
        state: { type: string, enum: [open, aside, sent, published] }
        revision: { type: integer, description: Its newest revision. }
        left: { type: string, description: "In the list, of one that was set aside: why it may be left over, such as one that a program wrote at once." }
    NewDraft:
      type: object
      additionalProperties: false
      properties:
        version: { type: integer, minimum: 1, description: The version to begin with; without it the one in force. }
        template: { type: string, description: "The template to begin with instead, as `/templates` names it." }
        bundled: { type: integer, minimum: 1, description: "The bundled version to apply instead, as `/policy/update` offers it." }
    Draft:
      type: object
      required: [draft, newer, text, examples, defects, warnings, revisions, clashes]
      additionalProperties: false
      properties:
        draft: { $ref: "#/components/schemas/DraftLine" }
        newer: { type: boolean, description: Whether a version was published since whose changes it lacks. }
        withdrawn: { type: integer, description: "The version that it was made from, if that was withdrawn: its changes are in the draft until `update` takes them out." }
        text: { type: string, description: The policy in YAML. }
        examples: { type: string, description: The examples beside it in YAML; empty when there are none. }
        defects: { type: array, items: { $ref: "#/components/schemas/Defect" } }
        warnings: { type: array, items: { $ref: "#/components/schemas/Defect" } }
        revisions: { type: array, items: { $ref: "#/components/schemas/DraftSave" } }
        clashes: { type: array, description: "Parts that somebody else had changed meanwhile, so that nothing was saved.", items: { $ref: "#/components/schemas/DraftClash" } }
    DraftSave:
      type: object
      required: [revision, by, at, kind, changes]
      additionalProperties: false
      properties:
        revision: { type: integer }
        by: { type: string }
        at: { type: string, format: date-time }
        kind: { type: string, enum: [begun, changed, undone, updated, sent] }
        undoes: { type: integer, description: The revision that it takes back. }
        changes: { type: array, items: { $ref: "#/components/schemas/ChangedSentence" } }
    ChangedSentence:
      type: object
      required: [chapter, was, is]
      additionalProperties: false
      properties:
        chapter: { type: string }
        was: { type: string, description: The old sentence; empty where there was none. }
        is: { type: string, description: The new one; empty where it is gone. }
    DraftClash:
      type: object
      required: [path, newest, mine]
      additionalProperties: false
      properties:
        path: { type: string, description: "The keys that lead to it, with points between them; empty for the whole text." }
        newest: { type: string, description: What stands there now. }
        mine: { type: string, description: What was sent. }
    DraftAct:
      description: What may be done with a draft, told apart by `do`.
      oneOf:
        - $ref: "#/components/schemas/UndoChange"
        - $ref: "#/components/schemas/SetDraftAside"
        - $ref: "#/components/schemas/TakeUpDraft"
        - $ref: "#/components/schemas/UpdateDraft"
        - $ref: "#/components/schemas/ThrowDraftAway"
      discriminator:
        propertyName: do
        mapping:
          undo: "#/components/schemas/UndoChange"
          set-aside: "#/components/schemas/SetDraftAside"
          take-up: "#/components/schemas/TakeUpDraft"
          update: "#/components/schemas/UpdateDraft"
          throw-away: "#/components/schemas/ThrowDraftAway"
    UndoChange:
      description: Take back one change.
      type: object
      required: [do, revision]
      additionalProperties: false
      properties:
        do: { type: string, enum: [undo] }
        revision: { type: integer, minimum: 1, description: Which change. }
        upTo: { type: integer, minimum: 1, description: "The newest revision of the draft. With it, what was changed in the same parts since goes back too." }
    SetDraftAside:
      description: Write no further in it for now.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [set-aside] }
    ThrowDraftAway:
      description: Remove a draft that was set aside, with all that was written in it. The answer is how it was.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [throw-away] }
        revision: { type: integer, minimum: 1, description: "The newest revision that was seen. With it, a draft that somebody has written in since is kept." }
    TakeUpDraft:
      description: Write again in a draft that was set aside.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [take-up] }
    UpdateDraft:
      description: Take over what was published since the draft was begun.
      type: object
      required: [do]
      additionalProperties: false
      properties:
        do: { type: string, enum: [update] }
        keeps: { type: string, enum: [ours, theirs], description: What holds where the draft and the newer version changed one part. }
    DraftSent:
      type: object
      required: [revision, inForceFrom, summary]
      additionalProperties: false
      properties:
        revision: { type: integer, minimum: 1, description: "The revision that is to be sent, which has to be the newest." }
        inForceFrom: { type: string, format: date, description: "Tomorrow at the earliest, and no day on which another version begins." }
        summary: { type: string, description: What has changed. }
    ProposedText:
      type: object
      required: [text, inForceFrom, summary]
      additionalProperties: false
      properties:
        text: { type: string, description: "The whole policy in YAML, at most 1 MB." }
        examples: { type: string, description: "The examples beside it in YAML; without them they stay as they are." }
        inForceFrom: { type: string, format: date, description: "Tomorrow at the earliest, and no day on which another version begins." }
        summary: { type: string, description: What has changed. }
        undoes: { type: boolean, description: Whether it may undo what later versions changed. }
    PolicyVersion:
      type: object
      required: [version, stands, inForceFrom, writers, approves, noted, undoneBy, keptBy]
      additionalProperties: false
      properties:
        version: { type: integer }
        stands: { type: string, enum: [waits, returned, scheduled, in-force, replaced, withdrawn] }
        inForceFrom: { type: string, format: date }
        sha256: { type: string, description: "Of its text, in hex: by this it is approved." }
        writers: { type: array, items: { type: string } }
        approves: { type: boolean, description: Whether the caller may approve it. }
        nobodyApproves: { type: string, description: "What to do where it waits and nobody is left who may approve it: everybody who may wrote in it. Absent where somebody is." }
        noted:
          type: array
          description: What stands out about whoever approved it, or about the caller who may, such as an account of the same name or address that wrote in it.
          items: { type: string }
        undoneBy:
          type: array
          description: Scheduled versions that take effect later and would undo what it changes.
          items: { $ref: "#/components/schemas/UndoneBy" }
        keptBy:
          type: array
          description: "Versions ahead that were made from this one and have its changes too: they take effect also if this one is withdrawn."
          items: { $ref: "#/components/schemas/KeptChanges" }
        keeps:
          description: What it has of the version that it was made from, where that was withdrawn.
          allOf: [{ $ref: "#/components/schemas/KeptChanges" }]
    KeptChanges:
      type: object
      required: [version, inForceFrom, changes]
      additionalProperties: false
      properties:
        version: { type: integer, description: The other one of the two. }
        inForceFrom: { type: string, format: date, description: From which day these changes hold all the same. }
        changes: { type: array, items: { $ref: "#/components/schemas/ChangedSentence" } }
    UndoneBy:
      type: object
      required: [version, inForceFrom, changes]
      additionalProperties: false
      properties:
        version: { type: integer }
        inForceFrom: { type: string, format: date }
        changes:
          type: array
          description: Each sentence that would read otherwise again.
          items: { $ref: "#/components/schemas/ChangedSentence" }
    ConfirmedReading:
      type: object
      required: [rule]
      additionalProperties: false
      properties:
        rule: { type: string, description: The id of a rule of the version in force that says how it was read. }
    ProposalAnswer:
      type: object
      required: [answer, sha256]
      additionalProperties: false
      properties:
        answer: { type: string, enum: [approve, return] }
        sha256: { type: string, description: Of the text that was read. }
        reason: { type: string, description: "For `return`: what is to be changed." }
    Withdrawal:
      type: object
      required: [reason]
      additionalProperties: false
      properties:
        reason: { type: string }
    PolicyTemplates:
      type: object
      required: [templates]
      additionalProperties: false
      properties:
        templates: { type: array, items: { $ref: "#/components/schemas/PolicyTemplate" } }
    PolicyTemplate:
      type: object
      required: [template, name, says, begun]
      additionalProperties: false
      properties:
        template: { type: string, description: By which it is asked for. }
        name: { type: string }
        says: { type: string, description: For whom it is. }
        begun: { type: boolean, description: Whether the partnership's policy began with it. }
    PolicyUpdate:
      type: object
      description: Without `offer` when the policy is up to date or has no bundled framework.
      additionalProperties: false
      properties:
        offer: { $ref: "#/components/schemas/PolicyUpdateOffer" }
    PolicyUpdateOffer:
      type: object
      required: [bundled, basedOn, notes, changes, conflicts]
      additionalProperties: false
      properties:
        bundled: { type: integer, description: "The number of the bundled version, which is independent of the partnership's own numbers." }
        basedOn: { type: integer, description: The partnership's version that the draft would change. }
        notes: { type: array, description: "The summary of each bundled version that the policy lacks, oldest first.", items: { type: string } }
        changes: { type: array, items: { $ref: "#/components/schemas/ChangedSentence" } }
        conflicts: { type: array, items: { $ref: "#/components/schemas/PolicyUpdateConflict" } }
    PolicyUpdateConflict:
      type: object
      description: A part that both the partnership and the bundled version changed. The draft keeps the partnership's value.
      required: [path, own, bundled]
      additionalProperties: false
      properties:
        path: { type: string, description: "The keys that lead to it, separated by dots; empty for the whole text." }
        own: { type: string, description: Empty where the partnership removed the part. }
        bundled: { type: string, description: Empty where the bundled version removes the part. }
    TemplateCompared:
      type: object
      required: [template, version, changes]
      additionalProperties: false
      properties:
        template: { type: string }
        version: { type: integer }
        changes: { type: array, items: { $ref: "#/components/schemas/ChangedSentence" } }
    VersionsCompared:
      type: object
      required: [version, with, changes, examples]
      additionalProperties: false
      properties:
        version: { type: integer }
        with: { type: integer }
        changes: { type: array, items: { $ref: "#/components/schemas/ChangedSentence" } }
        examples: { type: array, items: { type: string }, description: "What was done to the examples, in a sentence each." }
    Work:
      type: object
      required: [counts, due, page, pages, total, meetings, requests, toConfirm]
      additionalProperties: false
      properties:
        counts: { $ref: "#/components/schemas/WorkCounts" }
        due: { type: array, items: { $ref: "#/components/schemas/WorkRow" } }
        page: { type: integer }
        pages: { type: integer }
        total: { type: integer, format: int64 }
        more: { type: boolean, description: "Only with `capped`: whether there is more than `total`." }
        meetings: { type: array, items: { $ref: "#/components/schemas/MeetingRow" } }
        requests: { type: array, description: Requests to open a case that wait for the business unit; empty for others., items: { $ref: "#/components/schemas/WaitingRequest" } }
        toConfirm: { type: array, description: "Meetings of which the caller has not said whether their record is right: send `answer-record`.", items: { $ref: "#/components/schemas/MeetingToConfirm" } }
    MeetingToConfirm:
      type: object
      required: [reference, place, recorded, waits]
      additionalProperties: false
      properties:
        reference: { type: string }
        place: { type: integer, format: int64, description: The entry that rests on the meeting. }
        recorded: { type: string, format: date-time }
        waits: { type: boolean, description: Whether it counts only once it is confirmed. }
    WaitingRequest:
      type: object
      required: [reference, name, asked]
      additionalProperties: false
      properties:
        reference: { type: string }
        name: { type: string }
        asked: { $ref: "#/components/schemas/When" }
    AccessRequest:
      type: object
      required: [reference, reason]
      additionalProperties: false
      properties:
        reference: { type: string, maxLength: 200 }
        reason: { type: string, maxLength: 20000 }
    AccessAsked:
      type: object
      required: [says]
      additionalProperties: false
      properties:
        says: { type: string }
    AccessSaid:
      type: object
      required: [reference, open]
      additionalProperties: false
      properties:
        reference: { type: string }
        open: { type: boolean, description: Whether the case still opens for whoever said it. }
    Access:
      type: object
      required: [reference, title, readers, requests, excluded, answers, declares, agencies]
      additionalProperties: false
      properties:
        reference: { type: string }
        title: { type: string }
        readers: { type: array, items: { $ref: "#/components/schemas/AccessReader" } }
        requests: { type: array, items: { $ref: "#/components/schemas/AccessWaiting" } }
        excluded: { type: array, items: { $ref: "#/components/schemas/AccessExcluded" } }
        answers: { type: boolean, description: Whether whoever looks answers requests. }
        declares: { type: boolean, description: Whether they may declare a conflict of interest about others. }
        agencies:
          type: array
          description: |
            Who answers for each agency that the case has to do with. The contact of an agency is shown
            their own and nobody else.
          items: { $ref: "#/components/schemas/AccessAgency" }
    AccessAgency:
      type: object
      required: [agency, name, people, standIns]
      additionalProperties: false
      properties:
        agency: { type: string }
        name: { type: string }
        people: { type: array, description: "Those who were named, its contact first.", items: { $ref: "#/components/schemas/AccessNamed" } }
        standIns: { type: array, description: Who answers for it as long as it has no contact., items: { $ref: "#/components/schemas/AccessNamed" } }
    AccessNamed:
      type: object
      required: [person, name, capacity, contact]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        capacity: { type: string }
        contact: { type: boolean }
        telephone: { type: string, description: For the business unit. }
        coveredBy: { type: string, description: Who covers for them today. }
        coveredUntil: { type: string, format: date, description: The last day on which they do. }
    AccessReader:
      type: object
      required: [person, name, capacity, grounds]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        capacity: { type: string }
        grounds: { type: array, description: In words., items: { type: string } }
        until: { type: string, format: date, description: The last day on request. }
    AccessWaiting:
      type: object
      required: [person, name, capacity, asked]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        capacity: { type: string }
        reason: { type: string }
        asked: { $ref: "#/components/schemas/When" }
    AccessExcluded:
      type: object
      required: [person, name, since]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        since: { $ref: "#/components/schemas/When" }
    WorkCounts:
      type: object
      required: [openCases, overdue, dueThisWeek]
      additionalProperties: false
      properties:
        openCases: { type: integer, format: int64 }
        overdue: { type: integer, format: int64 }
        dueThisWeek: { type: integer, format: int64 }
    WorkRow:
      type: object
      description: "Something due in a case, or outside any: then the reference is empty."
      required: [reference, title, stepName, rule, owesName, dueBefore, overdue, mine]
      additionalProperties: false
      properties:
        reference: { type: string }
        title: { type: string }
        stepName: { type: string }
        rule: { type: string }
        owesName: { type: string }
        dueBefore: { type: string, format: date-time, description: The first instant that is too late. }
        overdue: { type: boolean }
        mine: { type: boolean }
        body: { type: string, description: "The body with which it comes round, for what belongs to no case; empty where it stands with none." }
        duty: { type: string, description: The duty outside any one review. Absent for a meeting. }
        nobody: { type: string, description: "That there is nobody to do it, where that is so." }
    MeetingRow:
      type: object
      required: [body, bodyName, meeting, startsAt, items]
      additionalProperties: false
      properties:
        body: { type: string }
        bodyName: { type: string }
        meeting: { type: string }
        startsAt: { $ref: "#/components/schemas/When" }
        items: { type: integer }
    Cases:
      type: object
      required: [cases, page, pages, total, mark]
      additionalProperties: false
      properties:
        cases: { type: array, items: { $ref: "#/components/schemas/CaseRow" } }
        page: { type: integer }
        pages: { type: integer }
        total: { type: integer, format: int64 }
        mark: { type: string, description: "Given back as `since` it gets what changed after this answer." }
        more: { type: boolean, description: "With `since`: whether there is more to be read at once." }
    ToFind:
      type: object
      required: [text]
      additionalProperties: false
      properties:
        text: { type: string, description: "A reference as people write it, a name, or words of what was written, with accents or not." }
        page: { type: integer, minimum: 1, default: 1 }
    ToRefer:
      type: object
      additionalProperties: false
      properties:
        facts: { $ref: "#/components/schemas/AnswerMap" }
    FoundCases:
      type: object
      required: [cases]
      additionalProperties: false
      properties:
        cases: { type: array, items: { $ref: "#/components/schemas/FoundCase" } }
        meetings: { type: array, description: Meetings whose general notes or file names match., items: { $ref: "#/components/schemas/FoundMeeting" } }
        paging: { $ref: "#/components/schemas/SearchPaging" }
        notSearched: { type: array, description: "What the search leaves out, in words. Empty for a look-up by reference.", items: { type: string } }
    FoundMeeting:
      type: object
      required: [body, meeting, title, inMinutes]
      additionalProperties: false
      properties:
        body: { type: string }
        meeting: { type: string }
        title: { type: string }
        inMinutes: { type: boolean, description: Whether its minutes match. Otherwise the name of one of its files does. }
    SearchPaging:
      type: object
      description: Absent when all results are returned at once.
      required: [page, pages, totalCases, totalMeetings, more]
      additionalProperties: false
      properties:
        page: { type: integer }
        pages: { type: integer }
        totalCases: { type: integer, format: int64 }
        totalMeetings: { type: integer, format: int64 }
        more: { type: boolean, description: "Whether more cases match than were counted. At least 1,000 are counted." }
    FoundCase:
      type: object
      required: [reference, received]
      additionalProperties: false
      properties:
        reference: { type: string }
        received: { $ref: "#/components/schemas/When" }
        initials: { type: string, description: Of whom the case is about. }
        place: { type: integer, format: int64, description: The entry in which the words stand; absent where it was found by reference or name. }
        entry: { type: string, description: What that entry says. }
        foundIn: { type: string, enum: [name, entry, minutes, note], description: Where the text was found. }
    PersonSearch:
      type: object
      required: [names]
      additionalProperties: false
      properties:
        names: { type: array, minItems: 1, maxItems: 20, description: "The person's names and other spellings. A text matches if it has all the words of one.", items: { type: string, maxLength: 200 } }
        born: { $ref: "#/components/schemas/GivenDay" }
        page: { type: integer, minimum: 1, default: 1 }
    PersonSearchResults:
      type: object
      required: [results, page, pages, total, notSearched, noteAuthors, agenciesWithDrafts]
      additionalProperties: false
      properties:
        results: { type: array, items: { $ref: "#/components/schemas/PersonSearchResult" } }
        page: { type: integer }
        pages: { type: integer }
        total: { type: integer, format: int64 }
        notSearched: { type: array, description: "What the search leaves out, in words.", items: { type: string } }
        noteAuthors: { type: array, description: "The other people who keep private notes, whatever those say.", items: { type: string } }
        agenciesWithDrafts: { type: array, description: "The agencies that have draft returns, whatever those say.", items: { type: string } }
    PersonSearchResult:
      type: object
      required: [id, title, aboutPerson, matches, excerpts]
      additionalProperties: false
      properties:
        id: { type: string, description: "`case:{reference}`, `meeting:{body}/{meeting}` or `person:{person}`." }
        title: { type: string }
        about: { type: string, description: The name and date of birth of its subject. }
        aboutPerson: { type: boolean, description: Whether its subject seems to be the person searched for. }
        matches: { type: integer, description: How many passages match. 0 if only the name of its subject is similar. }
        excerpts: { type: array, description: The first 10 of those passages., items: { $ref: "#/components/schemas/SearchExcerpt" } }
    SearchExcerpt:
      type: object
      required: [section, text]
      additionalProperties: false
      properties:
        section: { type: string }
        text: { type: string, description: Empty if only the title of the section matches. }
    ChosenRecord:
      type: object
      required: [id, include]
      additionalProperties: false
      properties:
        id: { type: string, maxLength: 200, description: The id of a search result. }
        include: { type: string, enum: [whole, extracts], description: Extracts are the passages and files that name the person. A meeting can only be included as extracts. }
    BundleSelection:
      type: object
      required: [names, records]
      additionalProperties: false
      properties:
        names: { type: array, minItems: 1, maxItems: 20, description: "The person's names and other spellings. A text matches if it has all the words of one.", items: { type: string, maxLength: 200 } }
        born: { $ref: "#/components/schemas/GivenDay" }
        records: { type: array, minItems: 1, maxItems: 500, items: { $ref: "#/components/schemas/ChosenRecord" } }
        omitFiles: { type: array, maxItems: 100, description: The ids of files to leave out., items: { type: string, maxLength: 200 } }
    RedactedBundleSelection:
      type: object
      required: [names, records, redact]
      additionalProperties: false
      properties:
        names: { type: array, minItems: 1, maxItems: 20, description: "The person's names and other spellings. A text matches if it has all the words of one.", items: { type: string, maxLength: 200 } }
        born: { $ref: "#/components/schemas/GivenDay" }
        records: { type: array, minItems: 1, maxItems: 500, items: { $ref: "#/components/schemas/ChosenRecord" } }
        omitFiles: { type: array, maxItems: 100, description: The ids of files to leave out., items: { type: string, maxLength: 200 } }
        redact: { type: array, minItems: 1, maxItems: 100, description: The names to remove., items: { type: string, maxLength: 200 } }
    BundlePreview:
      type: object
      required: [files, names, professionals, omissions]
      additionalProperties: false
      properties:
        files: { type: array, items: { $ref: "#/components/schemas/BundleFile" } }
        names: { type: array, description: "Names to consider redacting, from the name fields of the chosen records.", items: { type: string } }
        professionals: { type: array, description: "The partnership's people who are named in the chosen text.", items: { type: string } }
        omissions: { type: array, description: "What belongs to the chosen records but must be checked by hand.", items: { type: string } }
    BundleFile:
      type: object
      required: [id, name, size, belongsTo, available]
      additionalProperties: false
      properties:
        id: { type: string }
        name: { type: string }
        size: { type: string, description: In words. }
        belongsTo: { type: string, description: The title of its record. }
        available: { type: boolean, description: False while it has not passed the virus check. }
    CaseRow:
      type: object
      required: [reference, title, reviewType, status, received]
      additionalProperties: false
      properties:
        reference: { type: string }
        title: { type: string }
        reviewType: { type: string }
        status: { type: string, description: "open, concluded or opened-by-mistake." }
        received: { $ref: "#/components/schemas/When" }
        nextDue: { type: string, format: date-time }
    Terms:
      type: object
      description: On what terms an entry is made.
      properties:
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000, description: The reason for going against a rule that asks for one. }
    Basis:
      type: string
      description: |
        `act`: done through the service now, refused when a rule refuses it. `report`: happened
        elsewhere; recorded, and marked where it broke a rule.
      enum: [act, report]
      default: act
    Referral:
      type: object
      required: [type, agency]
      additionalProperties: false
      properties:
        type: { type: string, maxLength: 200, description: The id of a type of review of the framework. }
        agency: { type: string, maxLength: 200, description: The id of the agency that refers. }
        facts: { $ref: "#/components/schemas/AnswerMap" }
        answers: { $ref: "#/components/schemas/AnswerMap" }
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000 }
    MeetingCall:
      type: object
      required: [startsAt, mode]
      additionalProperties: false
      properties:
        startsAt: { $ref: "#/components/schemas/GivenWhen" }
        mode: { $ref: "#/components/schemas/Mode" }
        basis: { $ref: "#/components/schemas/Basis" }
        happened: { $ref: "#/components/schemas/GivenWhen" }
        why: { type: string, maxLength: 20000 }
    Mode:
      type: string
      enum: [in-room, remote]

    CaseEntry:
      description: One form for each thing that may be recorded on a case, told apart by `do`.
      oneOf:
        - $ref: "#/components/schemas/OpenReview"
        - $ref: "#/components/schemas/RecordFacts"
        - $ref: "#/components/schemas/NameAgencies"
        - $ref: "#/components/schemas/AskAgencies"
        - $ref: "#/components/schemas/RemindAgencies"
        - $ref: "#/components/schemas/SendNotice"
        - $ref: "#/components/schemas/AgreeActions"
        - $ref: "#/components/schemas/ChangeAction"
        - $ref: "#/components/schemas/AnswerAction"
        - $ref: "#/components/schemas/RemindActions"
        - $ref: "#/components/schemas/DoStep"
        - $ref: "#/components/schemas/PlanDay"
        - $ref: "#/components/schemas/Decide"
        - $ref: "#/components/schemas/Endorse"
        - $ref: "#/components/schemas/Extend"
        - $ref: "#/components/schemas/RaiseDisagreement"
        - $ref: "#/components/schemas/EscalateDisagreement"
        - $ref: "#/components/schemas/SettleDisagreement"
        - $ref: "#/components/schemas/NoteScrutiny"
        - $ref: "#/components/schemas/AnswerChallenge"
        - $ref: "#/components/schemas/Agree"
        - $ref: "#/components/schemas/AnswerRecord"
        - $ref: "#/components/schemas/SetAside"
        - $ref: "#/components/schemas/Correct"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          open-review: "#/components/schemas/OpenReview"
          record-facts: "#/components/schemas/RecordFacts"
          name-agencies: "#/components/schemas/NameAgencies"
          ask-agencies: "#/components/schemas/AskAgencies"
          remind-agencies: "#/components/schemas/RemindAgencies"
          send-notice: "#/components/schemas/SendNotice"
          agree-actions: "#/components/schemas/AgreeActions"
          change-action: "#/components/schemas/ChangeAction"
          answer-action: "#/components/schemas/AnswerAction"
          remind-actions: "#/components/schemas/RemindActions"
          do-step: "#/components/schemas/DoStep"
          plan-day: "#/components/schemas/PlanDay"
          decide: "#/components/schemas/Decide"
          endorse: "#/components/schemas/Endorse"
          extend: "#/components/schemas/Extend"
          raise-disagreement: "#/components/schemas/RaiseDisagreement"
          escalate-disagreement: "#/components/schemas/EscalateDisagreement"
          settle-disagreement: "#/components/schemas/SettleDisagreement"
          note-scrutiny: "#/components/schemas/NoteScrutiny"
          answer-challenge: "#/components/schemas/AnswerChallenge"
          agree: "#/components/schemas/Agree"
          answer-record: "#/components/schemas/AnswerRecord"
          set-aside: "#/components/schemas/SetAside"
          correct: "#/components/schemas/Correct"
          erase: "#/components/schemas/Erase"
    OpenReview:
      description: Open another review in the case, with what has become known of it besides.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, type, agency]
          properties:
            do: { type: string, enum: [open-review] }
            type: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200 }
            facts: { $ref: "#/components/schemas/AnswerMap" }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    RecordFacts:
      description: Facts became known, or are said to be not known.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, facts]
          properties:
            do: { type: string, enum: [record-facts] }
            facts: { $ref: "#/components/schemas/AnswerMap" }
    NameAgencies:
      description: Name the agencies that are asked for what they hold.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, agencies]
          properties:
            do: { type: string, enum: [name-agencies] }
            review: { type: string, maxLength: 200 }
            agencies: { type: array, minItems: 1, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
    AskAgencies:
      description: |
        Ask agencies for what they owe in a step. Each that is new is named in the review, and its contact is told by mail. A day of
        its own needs `why`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step]
          properties:
            do: { type: string, enum: [ask-agencies] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            agencies: { type: array, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
            contacts:
              type: array
              description: Who is to be the contact of which in this case.
              items: { $ref: "#/components/schemas/AgencyContact" }
            words: { type: string, maxLength: 20000, description: "What is added to the policy's questions. It is in no mail." }
            days:
              type: array
              description: The last day of those that have one of their own.
              items: { $ref: "#/components/schemas/AgencyDay" }
    AgencyContact:
      type: object
      required: [agency, person]
      properties:
        agency: { type: string, maxLength: 200 }
        person: { type: string, minLength: 1, maxLength: 80 }
    AgencyDay:
      type: object
      required: [agency, until]
      properties:
        agency: { type: string, maxLength: 200 }
        until: { $ref: "#/components/schemas/GivenDay" }
    AgreeActions:
      description: Record what a review recommends, and what is to be done about it. Either may be left out.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review]
          properties:
            do: { type: string, enum: [agree-actions] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200, description: "What they came from, if the framework has it." }
            recommendation: { type: string, maxLength: 200, description: One that is there already. }
            recommends: { type: string, maxLength: 20000, description: "A new recommendation, in words." }
            actions: { type: array, items: { $ref: "#/components/schemas/NewAction" } }
    NewAction:
      type: object
      required: [what, agency, by]
      properties:
        what: { type: string, maxLength: 20000, description: What is to be done. Its owner reads it without the case. }
        agency: { type: string, maxLength: 200 }
        person: { type: string, minLength: 1, maxLength: 80, description: "Who of the agency does it. Left out: the agency says who." }
        by: { $ref: "#/components/schemas/GivenDay" }
    ChangeAction:
      description: Give an action another owner or another last day.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action, agency, by, reason]
          properties:
            do: { type: string, enum: [change-action] }
            action: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
            by: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000 }
    AnswerAction:
      description: Accept what was reported of an action, or open it again and say what is still to be done.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, action]
          properties:
            do: { type: string, enum: [answer-action] }
            action: { type: string, maxLength: 200 }
            accepts: { type: boolean, default: false }
            text: { type: string, maxLength: 20000 }
    RemindActions:
      description: Remind whoever owes these actions. They get a mail, and the record says so.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, actions]
          properties:
            do: { type: string, enum: [remind-actions] }
            actions: { type: array, minItems: 1, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
    OwnNotes:
      type: object
      required: [notes]
      additionalProperties: false
      properties:
        notes: { type: array, items: { $ref: "#/components/schemas/OwnNote" } }
    OwnNote:
      type: object
      required: [note, text, written, done]
      additionalProperties: false
      properties:
        note: { type: string, description: Its id. }
        text: { type: string }
        written: { type: string, format: date-time }
        by: { type: string, format: date, description: "By when it is to be done, where it is a task." }
        done: { type: boolean }
    OwnTasks:
      type: object
      required: [tasks]
      additionalProperties: false
      properties:
        tasks: { type: array, items: { $ref: "#/components/schemas/OwnTask" } }
    OwnTask:
      type: object
      required: [reference, note, text, by]
      additionalProperties: false
      properties:
        reference: { type: string, description: The case. }
        note: { type: string, description: Its id there. }
        text: { type: string }
        by: { type: string, format: date }
    OwnNoteEntry:
      type: object
      additionalProperties: false
      properties:
        note: { type: string, maxLength: 40, description: "The id of the note that it replaces, or one of your own making. Left out, it is a new one." }
        text: { type: string, maxLength: 10000, description: "A note that is replaced by nothing is taken away." }
        by: { $ref: "#/components/schemas/GivenDay" }
        done: { type: boolean, default: false }
    ActionReport:
      description: How far an action has come.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [progress, text]
          properties:
            progress: { type: string, enum: [under-way, done, cannot] }
            text: { type: string, maxLength: 20000, description: "What was done, and what has changed by it." }
    RemindAgencies:
      description: Remind agencies that have not answered. Their contacts get a mail, and the record says so.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, agencies]
          properties:
            do: { type: string, enum: [remind-agencies] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            agencies: { type: array, minItems: 1, uniqueItems: true, maxItems: 100, items: { type: string, maxLength: 200 } }
    ReturnEntry:
      description: What an agency does with its return, told apart by `do`.
      oneOf:
        - $ref: "#/components/schemas/SaveReturn"
        - $ref: "#/components/schemas/SendReturn"
        - $ref: "#/components/schemas/AskForWord"
        - $ref: "#/components/schemas/HandBackReturn"
        - $ref: "#/components/schemas/TakeBackReturn"
      discriminator:
        propertyName: do
        mapping:
          save-return: "#/components/schemas/SaveReturn"
          send-return: "#/components/schemas/SendReturn"
          ask-for-word: "#/components/schemas/AskForWord"
          hand-back-return: "#/components/schemas/HandBackReturn"
          take-back-return: "#/components/schemas/TakeBackReturn"
    SaveReturn:
      description: Save some of the answers. Nobody outside the agency sees them. A text without a letter takes an answer out.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, answers]
          properties:
            do: { type: string, enum: [save-return] }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            seen: { type: object, additionalProperties: { type: integer }, description: "`seen` of each saved answer, by its id, as it was read. Where a colleague has written since, nothing is recorded, and the answer is 412." }
    SendReturn:
      description: Send it. `answers` are all that is sent; what is saved goes from there.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [send-return] }
            answer: { type: string, maxLength: 200, description: "How, where the framework lists the answers." }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            seen: { type: object, additionalProperties: { type: integer }, description: "`seen` of each saved answer, by its id, as it was read. Where a colleague has written since, nothing is recorded, and the answer is 412." }
    AskForWord:
      description: |
        Ask a manager of the agency to agree, where the policy wants one to. They send it with `send-return`, or hand it back.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, manager]
          properties:
            do: { type: string, enum: [ask-for-word] }
            manager: { type: string, maxLength: 80, description: "One of the `colleagues` of the return, by `person`." }
            answer: { type: string, maxLength: 200, description: "How the agency is to answer, where the framework lists the answers." }
            seen: { type: object, additionalProperties: { type: integer }, description: "As for sending." }
    HandBackReturn:
      description: Hand it back to whoever wrote it. For the manager who was asked to agree.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reason]
          properties:
            do: { type: string, enum: [hand-back-return] }
            reason: { type: string, maxLength: 20000, description: What is to be changed. }
    TakeBackReturn:
      description: Take it back, until those who decide have read it. That it was sent stays in the record.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [take-back-return] }
    DoStep:
      description: A duty was done.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step]
          properties:
            do: { type: string, enum: [do-step] }
            review: { type: string, maxLength: 200, description: Left out for a duty of the case itself. }
            step: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200, description: "Whose duty, where each involved agency owes one." }
            answer: { type: string, maxLength: 200, description: "How, where the framework lists the answers." }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    SendNotice:
      description: |
        Send a notice that the framework asks for by mail, to everybody it goes to. The step is recorded as done once the mail has gone
        to all of them.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step]
          properties:
            do: { type: string, enum: [send-notice] }
            review: { type: string, maxLength: 200, description: Left out for a duty of the case itself. }
            step: { type: string, maxLength: 200 }
    PlanDay:
      description: |
        Set the day that a step is planned for, or another one. What is counted back from that plan is due by it. A day that a rule
        keeps free, or that comes too soon, is refused; one that comes too late needs a reason.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, "on"]
          properties:
            do: { type: string, enum: [plan-day] }
            review: { type: string, maxLength: 200, description: Left out for a duty of the case itself. }
            step: { type: string, maxLength: 200 }
            "on": { $ref: "#/components/schemas/GivenWhen" }
    Decide:
      description: Decide as a post holder. A body decides at its meeting. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, option]
          properties:
            do: { type: string, enum: [decide] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            option: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    Endorse:
      description: |
        Answer a decision that another made. Where a body answers, one member does not do so for it: each
        sends `agree`, or it is decided at a meeting. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, outcome]
          properties:
            do: { type: string, enum: [endorse] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            outcome: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    Extend:
      description: |
        Extend the limit that rests on a rule, to the end of a day. Where a body gives more time, each
        member sends `agree`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, rule, until, reason]
          properties:
            do: { type: string, enum: [extend] }
            review: { type: string, maxLength: 200, description: Left out for a duty of the case itself. }
            step: { type: string, maxLength: 200 }
            rule: { type: string, maxLength: 200 }
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000 }
    RaiseDisagreement:
      description: Those who are to decide do not agree, so the question goes up.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, reason]
          properties:
            do: { type: string, enum: [raise-disagreement] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
    EscalateDisagreement:
      description: |
        Let a disagreement go up to the next rung of its ladder, whose number the offer gives as its
        option. A body that has it lets it go up at its meeting: send `disagree-on-item` there. Needs
        `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, rung, reason]
          properties:
            do: { type: string, enum: [escalate-disagreement] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            rung: { type: integer, minimum: 1, description: "The rung it goes to, counted from 1." }
            reason: { type: string, maxLength: 20000 }
    NoteScrutiny:
      description: What a scrutineer says of a case. It binds nobody; a challenge asks to be answered.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, note, text]
          properties:
            do: { type: string, enum: [note-scrutiny] }
            note: { type: string, enum: [observation, challenge, finding] }
            text: { type: string, maxLength: 20000 }
    AnswerChallenge:
      description: Answer a scrutineer's challenge. For the business unit.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, text]
          properties:
            do: { type: string, enum: [answer-challenge] }
            place: { type: integer, format: int64, minimum: 1, description: The entry of the challenge. }
            text: { type: string, maxLength: 20000 }
    SettleDisagreement:
      description: |
        Settle a disagreement with one of the options, as the holder of the post it has come to. Where
        it has come to a body it is settled at a meeting of that body: put it on the agenda and send
        `decide-item`. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, review, step, option]
          properties:
            do: { type: string, enum: [settle-disagreement] }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
            option: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    Agree:
      description: |
        A member of a body agrees, for their own part, to what the body is to say: an answer to a
        decision, more time, or how a disagreement is settled. Once as many have as the body's rule
        asks, the body has said it. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, step, act, to]
          properties:
            do: { type: string, enum: [agree] }
            review: { type: string, maxLength: 200, description: Absent for a duty of the case itself. }
            step: { type: string, maxLength: 200 }
            act: { type: string, enum: [endorse, extend, settle] }
            to: { type: string, maxLength: 200, description: "The outcome, the option, or the rule of the limit that is to be longer." }
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000, description: Why more time is given. }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    AnswerRecord:
      description: |
        Say whether what an entry records of a meeting is right. For everybody who is recorded as
        present there. Of the chair of that meeting, or of the business unit, `right` confirms what a
        member recorded, which counts from then on.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, answer]
          properties:
            do: { type: string, enum: [answer-record] }
            place: { type: integer, format: int64, minimum: 1, description: The entry that rests on the meeting. }
            answer: { type: string, enum: [right, confirmed, not-there, voted-otherwise] }
            text: { type: string, maxLength: 20000 }
    SetAside:
      description: |
        The case was opened by mistake, or twice. It stays in the record, is owed nothing more and
        counts in no figures. For the business unit. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reason]
          properties:
            do: { type: string, enum: [set-aside] }
            instead: { type: string, maxLength: 200, description: "The reference of the case that it was opened beside, when there are two of one." }
            reason: { type: string, maxLength: 20000 }
    Correct:
      description: |
        Correct an earlier entry. `field` is a fact or question, `happened` with the right date or
        time as `value`, or `withdrawn` without a value. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, field]
          properties:
            do: { type: string, enum: [correct] }
            place: { type: integer, format: int64, minimum: 1 }
            field: { type: string, maxLength: 200 }
            value: {}
    Erase:
      description: |
        Erase personal values for good, each by the entry that holds it and its field. For the business
        unit, with the reason. The entries stay, with a mark in place of each value, and their hashes
        hold. Replies kept for idempotency keys of the same case, body or people are removed, and
        drafts and private notes that quote a value are redacted: preview that at `erasure`. Needs
        `If-Match` where the address takes one. A person whose name is erased is shown as “Name erased”.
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

    MeetingEntry:
      description: One form for each thing that may be recorded on a meeting, told apart by `do`.
      oneOf:
        - $ref: "#/components/schemas/ListItem"
        - $ref: "#/components/schemas/MoveMeeting"
        - $ref: "#/components/schemas/CallOffMeeting"
        - $ref: "#/components/schemas/SetJoiningLink"
        - $ref: "#/components/schemas/AnswerInvitation"
        - $ref: "#/components/schemas/Arrive"
        - $ref: "#/components/schemas/Depart"
        - $ref: "#/components/schemas/TakeChair"
        - $ref: "#/components/schemas/DeclareInterest"
        - $ref: "#/components/schemas/Invite"
        - $ref: "#/components/schemas/EndInvitation"
        - $ref: "#/components/schemas/DecideItem"
        - $ref: "#/components/schemas/DisagreeOnItem"
        - $ref: "#/components/schemas/CorrectAttendance"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          list-item: "#/components/schemas/ListItem"
          move-meeting: "#/components/schemas/MoveMeeting"
          call-off-meeting: "#/components/schemas/CallOffMeeting"
          set-joining-link: "#/components/schemas/SetJoiningLink"
          answer-invitation: "#/components/schemas/AnswerInvitation"
          arrive: "#/components/schemas/Arrive"
          depart: "#/components/schemas/Depart"
          take-chair: "#/components/schemas/TakeChair"
          declare-interest: "#/components/schemas/DeclareInterest"
          invite: "#/components/schemas/Invite"
          end-invitation: "#/components/schemas/EndInvitation"
          decide-item: "#/components/schemas/DecideItem"
          disagree-on-item: "#/components/schemas/DisagreeOnItem"
          correct-attendance: "#/components/schemas/CorrectAttendance"
          erase: "#/components/schemas/Erase"
    AccessEntry:
      description: What may be said about who opens a case, told apart by `do`.
      oneOf:
        - $ref: "#/components/schemas/AgreeAccess"
        - $ref: "#/components/schemas/GiveAccess"
        - $ref: "#/components/schemas/RefuseAccess"
        - $ref: "#/components/schemas/EndAccess"
        - $ref: "#/components/schemas/TakePart"
        - $ref: "#/components/schemas/EndPart"
        - $ref: "#/components/schemas/DeclareConflict"
        - $ref: "#/components/schemas/EndConflict"
        - $ref: "#/components/schemas/Declare"
      discriminator:
        propertyName: do
        mapping:
          agree-access: "#/components/schemas/AgreeAccess"
          give-access: "#/components/schemas/GiveAccess"
          refuse-access: "#/components/schemas/RefuseAccess"
          end-access: "#/components/schemas/EndAccess"
          take-part: "#/components/schemas/TakePart"
          end-part: "#/components/schemas/EndPart"
          declare-conflict: "#/components/schemas/DeclareConflict"
          end-conflict: "#/components/schemas/EndConflict"
          declare: "#/components/schemas/Declare"
    AgreeAccess:
      description: |
        Where the policy lets a body answer requests, a member agrees to an answer for their own part.
        It is given once as many have agreed as the rule of the body asks.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, answer]
          properties:
            do: { type: string, enum: [agree-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            answer:
              type: string
              enum: [give, refuse, end]
            until: { $ref: "#/components/schemas/GivenDay" }
            reason: { type: string, maxLength: 20000 }
    GiveAccess:
      description: Open the case to somebody who asked, up to and with a day.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, until]
          properties:
            do: { type: string, enum: [give-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            until: { $ref: "#/components/schemas/GivenDay" }
    RefuseAccess:
      description: Refuse a request.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [refuse-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    EndAccess:
      description: Take back what was given.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [end-access] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    TakePart:
      description: |
        Somebody answers for an agency in this case, which opens for them. The agency's contact is set
        by the business unit, and names the others.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, agency]
          properties:
            do: { type: string, enum: [take-part] }
            person: { type: string, minLength: 1, maxLength: 80 }
            agency: { type: string, maxLength: 200 }
            contact: { type: boolean, default: false }
    EndPart:
      description: Somebody answers for an agency in this case no longer.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, agency]
          properties:
            do: { type: string, enum: [end-part] }
            person: { type: string, minLength: 1, maxLength: 80 }
            agency: { type: string, maxLength: 200 }
    DeclareConflict:
      description: Somebody has a conflict of interest in the case; themself, or about others the business unit or a chair.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [declare-conflict] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    EndConflict:
      description: A conflict of interest has ended. Nobody says so of themself.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [end-conflict] }
            person: { type: string, minLength: 1, maxLength: 80 }
            reason: { type: string, maxLength: 20000 }
    Declare:
      description: Declare what is asked before papers are shown, by the ids in `toDeclare`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, declarations]
          properties:
            do: { type: string, enum: [declare] }
            person: { type: string, minLength: 1, maxLength: 80 }
            declarations: { type: array, maxItems: 100, items: { type: string, maxLength: 200 } }
    DutyEntry:
      description: "What may be recorded about a duty outside any one review, told apart by `do`."
      oneOf:
        - $ref: "#/components/schemas/DoDuty"
        - $ref: "#/components/schemas/TakeBackDuty"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          do-duty: "#/components/schemas/DoDuty"
          take-back-duty: "#/components/schemas/TakeBackDuty"
          erase: "#/components/schemas/Erase"
    DoDuty:
      description: It was done. Whoever owes it says so; the business unit reports it for them.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [do-duty] }
            note: { type: string, maxLength: 20000, description: What came of it. }
    TakeBackDuty:
      description: An entry was recorded by mistake. It stays in the journal and counts no more.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [take-back-duty] }
            place: { type: integer, format: int64, minimum: 1 }
    ListItem:
      description: Put a step of a review on the agenda.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reference, review, step]
          properties:
            do: { type: string, enum: [list-item] }
            reference: { type: string, maxLength: 200 }
            review: { type: string, maxLength: 200 }
            step: { type: string, maxLength: 200 }
    MoveMeeting:
      description: The meeting is to be at another time. What is planned for it moves with it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, startsAt]
          properties:
            do: { type: string, enum: [move-meeting] }
            startsAt: { $ref: "#/components/schemas/GivenWhen" }
    CallOffMeeting:
      description: The meeting is not held. What was planned for it is planned no more.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, reason]
          properties:
            do: { type: string, enum: [call-off-meeting] }
            reason: { type: string, maxLength: 20000 }
    SetJoiningLink:
      description: |
        Where people join the meeting online. Everybody who is expected gets it in their calendar. Without `link` there is none any
        more.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [set-joining-link] }
            link: { type: string, maxLength: 20000, description: "It begins with https://", example: "https://video.example.org/j/1" }
    AnswerInvitation:
      description: |
        Whether somebody who is expected comes. People say it themselves; the business unit records it for others. A meeting that is
        moved asks again.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, comes]
          properties:
            do: { type: string, enum: [answer-invitation] }
            person: { type: string, minLength: 1, maxLength: 80 }
            comes: { type: boolean, description: "False: they send their apologies." }
            deputy: { type: string, minLength: 1, maxLength: 80, description: "Who comes in their place: one of their `deputies`." }
    Arrive:
      description: Somebody came in.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, as, mode]
          properties:
            do: { type: string, enum: [arrive] }
            person: { type: string, minLength: 1, maxLength: 80 }
            as: { $ref: "#/components/schemas/AttendanceClass" }
            mode: { $ref: "#/components/schemas/Mode" }
            seat: { type: string, maxLength: 200, description: "The seat taken, by a member or deputy." }
    Depart:
      description: Somebody left.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [depart] }
            person: { type: string, minLength: 1, maxLength: 80 }
    TakeChair:
      description: |
        Somebody who is there takes the chair, until somebody else does or they leave. Where the
        framework says who chairs, a decision needs it; whether they may is judged item by item.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [take-chair] }
            person: { type: string, minLength: 1, maxLength: 80 }
    DeclareInterest:
      description: Somebody has an interest in an item and takes no part in it. It is a conflict of interest in the case too, which is closed to them from then on.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [declare-interest] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    Invite:
      description: Invite somebody to one item. By it they see that item and no other, until it is concluded or its meeting's day is over.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [invite] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    EndInvitation:
      description: Somebody is no longer invited to an item.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, person]
          properties:
            do: { type: string, enum: [end-invitation] }
            item: { type: string, maxLength: 200 }
            person: { type: string, minLength: 1, maxLength: 80 }
    DecideItem:
      description: |
        The body decides an item, or settles it where a disagreement on it has come to this body.
        Votes keep dissent by name. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, option]
          properties:
            do: { type: string, enum: [decide-item] }
            item: { type: string, maxLength: 200 }
            option: { type: string, maxLength: 200 }
            answers: { $ref: "#/components/schemas/AnswerMap" }
            votes: { type: array, items: { $ref: "#/components/schemas/Vote" } }
            adopts: { type: integer, format: int64, minimum: 1, description: The place of an earlier report without effect that this decision adopts. }
    DisagreeOnItem:
      description: |
        The body does not agree on an item, which goes up: from those who decide to the first rung of
        the ladder, from a body that had the disagreement to the next. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, item, reason]
          properties:
            do: { type: string, enum: [disagree-on-item] }
            item: { type: string, maxLength: 200 }
            reason: { type: string, maxLength: 20000 }
            votes: { type: array, items: { $ref: "#/components/schemas/Vote" } }
    CorrectAttendance:
      description: Take back an arrival that was wrong, by its place in the body's journal. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [correct-attendance] }
            place: { type: integer, format: int64, minimum: 1 }
    Vote:
      type: object
      required: [person, seat, ballot]
      additionalProperties: false
      properties:
        person: { type: string, minLength: 1, maxLength: 80 }
        seat: { type: string, maxLength: 200, description: "The seat they vote in. `casting vote` is the second vote of whoever chairs, where the framework gives one at a tie." }
        ballot: { type: string, enum: [aye, "no", abstain] }
    AttendanceClass:
      type: string
      enum: [member, deputy, in-attendance, invitee, presenter]

    CaseFile:
      type: object
      required: [reference, title, tag, knownAt, about, facts, reviews, obligations, findings, meetings, unseen, withheld, papers, toDeclare, names]
      additionalProperties: false
      properties:
        reference: { type: string }
        title: { type: string }
        tag: { type: string, description: "The ETag, without its quotation marks." }
        knownAt: { type: string, format: date-time, description: Entries recorded later are not seen. }
        about: { type: string, format: date-time, description: Lateness is judged at this instant. }
        facts: { type: array, items: { $ref: "#/components/schemas/Fact" } }
        reviews: { type: array, items: { $ref: "#/components/schemas/Review" } }
        itself: { $ref: "#/components/schemas/CaseItself" }
        obligations:
          type: array
          description: "Everything that is due and not done, of the case itself and in all reviews, soonest first."
          items: { $ref: "#/components/schemas/Due" }
        findings: { type: array, items: { $ref: "#/components/schemas/FindingToSee" } }
        meetings: { type: array, items: { $ref: "#/components/schemas/MeetingLink" } }
        unseen:
          type: array
          description: "What is left out, here and in the journal, until those who take two steps blind to each other have both taken theirs."
          items: { $ref: "#/components/schemas/UnseenStep" }
        withheld: { type: array, description: Why answers are taken out of entries of the journal., items: { $ref: "#/components/schemas/Reason" } }
        papers: { type: array, description: "The papers of its reviews, those that are not for whoever asks among them.", items: { $ref: "#/components/schemas/CasePaper" } }
        toDeclare: { type: array, description: "What has to be declared before anything of the case is shown; until then the rest is empty.", items: { $ref: "#/components/schemas/CaseDeclaration" } }
        names:
          type: object
          description: "The names of the people the case names, by person id."
          additionalProperties: { type: string }
    CasePart:
      type: string
      enum: [facts, reviews, tests, steps, next, obligations, findings, meetings, papers, names]
    CaseParts:
      type: object
      description: "What was asked for of a `CaseFile`. Why something is not shown is always said."
      required: [reference, title, tag, knownAt, about, unseen, withheld, toDeclare]
      additionalProperties: false
      properties:
        reference: { type: string }
        title: { type: string }
        tag: { type: string }
        knownAt: { type: string, format: date-time }
        about: { type: string, format: date-time }
        facts: { type: array, items: { $ref: "#/components/schemas/Fact" } }
        reviews: { type: array, items: { $ref: "#/components/schemas/ReviewParts" } }
        itself: { $ref: "#/components/schemas/CaseItselfParts" }
        obligations: { type: array, items: { $ref: "#/components/schemas/Due" } }
        findings: { type: array, items: { $ref: "#/components/schemas/FindingToSee" } }
        meetings: { type: array, items: { $ref: "#/components/schemas/MeetingLink" } }
        unseen: { type: array, items: { $ref: "#/components/schemas/UnseenStep" } }
        withheld: { type: array, items: { $ref: "#/components/schemas/Reason" } }
        papers: { type: array, items: { $ref: "#/components/schemas/CasePaper" } }
        toDeclare: { type: array, items: { $ref: "#/components/schemas/CaseDeclaration" } }
        names: { type: object, additionalProperties: { type: string } }
    ReviewParts:
      type: object
      description: "What was asked for of a `Review`."
      required: [review, type, framework, opened, agency, prohibits]
      additionalProperties: false
      properties:
        review: { type: string }
        type: { $ref: "#/components/schemas/ReviewType" }
        framework: { type: integer }
        opened: { $ref: "#/components/schemas/When" }
        agency: { type: string }
        tests: { type: array, items: { $ref: "#/components/schemas/Test" } }
        steps: { type: array, items: { $ref: "#/components/schemas/Step" } }
        next: { type: array, items: { $ref: "#/components/schemas/Offer" } }
        closed: { $ref: "#/components/schemas/Closed" }
        prohibits: { type: array, items: { $ref: "#/components/schemas/Reason" } }
    CaseItselfParts:
      type: object
      description: "What was asked for of a `CaseItself`."
      required: [framework]
      additionalProperties: false
      properties:
        framework: { type: integer }
        steps: { type: array, items: { $ref: "#/components/schemas/Step" } }
        next: { type: array, items: { $ref: "#/components/schemas/Offer" } }
    CaseItself:
      type: object
      description: "The duties of the case itself, owed whatever review follows. Absent where the framework has none."
      required: [framework, steps, next]
      additionalProperties: false
      properties:
        framework: { type: integer, description: "The version they go by: the one the case was opened under." }
        steps: { type: array, items: { $ref: "#/components/schemas/Step" } }
        next:
          type: array
          description: "What may be done next, and what is refused and why."
          items: { $ref: "#/components/schemas/Offer" }
    CasePaper:
      type: object
      description: "A paper of a review: what it puts together, and who may see it."
      required: [review, paper, name, drawnFrom, seenBy, restricted, rule]
      additionalProperties: false
      properties:
        review: { type: string }
        paper: { type: string, description: Its id in the framework. }
        name: { type: string }
        drawnFrom: { type: array, description: "What its answers come from, in words.", items: { type: string } }
        seenBy: { type: array, description: "Who may see it, in words. Empty where the framework does not say.", items: { type: string } }
        draftUntil: { type: string, description: "The step until which it is a draft, in words. Left out when it is none." }
        restricted: { type: array, description: "Why it is not for whoever asks: its answers are left out of the journal, but for what they or their agency gave. Empty when it is for them.", items: { $ref: "#/components/schemas/Reason" } }
        rule: { $ref: "#/components/schemas/Rule" }
    Paper:
      type: object
      description: What a paper of a review puts together.
      required: [reference, answers, partly, columns, entries, toDeclare]
      additionalProperties: false
      properties:
        reference: { type: string }
        paper: { $ref: "#/components/schemas/CasePaper" }
        answers: { type: array, description: "What it is drawn from, by when it was given.", items: { $ref: "#/components/schemas/PaperAnswers" } }
        partly: { type: boolean, description: Whether some of what it is drawn from is kept from whoever asks by another rule. }
        columns: { type: array, description: "What is told of each of the entries that it puts in order. Empty when it puts none.", items: { type: string } }
        entries: { type: array, description: "Those entries, the earliest first; what has no date is last.", items: { $ref: "#/components/schemas/PaperEntry" } }
        toDeclare: { type: array, description: "What has to be declared before anything of the case is shown; then the rest is empty.", items: { $ref: "#/components/schemas/CaseDeclaration" } }
    PaperAnswers:
      type: object
      required: [step, name, happened, answers]
      additionalProperties: false
      properties:
        step: { type: string, description: "The id of the step, or “referral”." }
        name: { type: string }
        agency: { type: string }
        happened: { $ref: "#/components/schemas/When" }
        cameTo: { type: string, description: "The answer, option or outcome that was chosen, in words." }
        answers: { type: array, description: "But for the entries that stand in one order.", items: { $ref: "#/components/schemas/PaperAnswer" } }
    PaperAnswer:
      type: object
      required: [question, answer]
      additionalProperties: false
      properties:
        question: { type: string }
        answer: { type: string, description: In words. }
    PaperEntry:
      type: object
      required: [cells]
      additionalProperties: false
      properties:
        agency: { type: string }
        when: { $ref: "#/components/schemas/When" }
        cells: { type: array, description: "A text for each column.", items: { type: string } }
    CaseDeclaration:
      type: object
      required: [id, says, rule]
      additionalProperties: false
      properties:
        id: { type: string }
        says: { type: string, description: As whoever declares it says it. }
        rule: { $ref: "#/components/schemas/Rule" }
    UnseenStep:
      type: object
      description: "A step that whoever asks may not see yet, whether or not it has been taken."
      required: [review, step, reason]
      additionalProperties: false
      properties:
        review: { type: string }
        step: { type: string }
        reason: { $ref: "#/components/schemas/Reason" }
    Fact:
      type: object
      required: [id, label, value, words]
      additionalProperties: false
      properties:
        id: { type: string }
        label: { type: string }
        value:
          description: |
            true or false, the id of an option, a day or time, a whole number, text, a list of
            entries, `{"notKnown": true}`, `{"none": true}` or `{"erased": true}`. A date that is
            known in part is its month and year, such as 2019-03, or its year; programs that name
            no description with them get `{"notKnown": true}`.
        words: { type: string }
    Review:
      type: object
      required: [review, type, framework, opened, agency, tests, steps, next, prohibits]
      additionalProperties: false
      properties:
        review: { type: string }
        type: { $ref: "#/components/schemas/ReviewType" }
        framework: { type: integer, description: The version it goes by. }
        opened: { $ref: "#/components/schemas/When" }
        agency: { type: string, description: The agency that referred. }
        tests: { type: array, items: { $ref: "#/components/schemas/Test" } }
        steps: { type: array, items: { $ref: "#/components/schemas/Step" } }
        next:
          type: array
          description: "What may be done next, and what is refused and why."
          items: { $ref: "#/components/schemas/Offer" }
        closed: { $ref: "#/components/schemas/Closed" }
        prohibits:
          type: array
          description: "What may not be done in it in such a case, by which rule."
          items: { $ref: "#/components/schemas/Reason" }
    Closed:
      type: object
      description: "The step that ended a review, and with what. It may be the last one: where something is open again, the review goes on."
      required: [step, outcome, when, rule]
      additionalProperties: false
      properties:
        step: { type: string }
        outcome: { type: string, description: The label of what it came to. }
        when: { $ref: "#/components/schemas/When" }
        rule: { $ref: "#/components/schemas/Rule" }
    ReviewType:
      type: object
      required: [id, name, rule]
      additionalProperties: false
      properties:
        id: { type: string }
        name: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
    Test:
      type: object
      description: A test and what it came to. None of them decides.
      required: [rule, name, strength, finding]
      additionalProperties: false
      properties:
        rule: { $ref: "#/components/schemas/Rule" }
        name: { type: string }
        strength: { type: string, enum: [must-meet, must-weigh, have-regard, example, excludes, mandatory] }
        finding: { $ref: "#/components/schemas/Finding" }
    Finding:
      type: object
      description: What a test came to, part by part.
      required: [says, answer, parts]
      additionalProperties: false
      properties:
        says: { type: string }
        answer: { type: string, enum: ["yes", "no", not-known] }
        parts: { type: array, items: { $ref: "#/components/schemas/Finding" } }
    Step:
      type: object
      required: [step, name, kind, rule, owner, state, waitsFor, due, byAgency]
      additionalProperties: false
      properties:
        step: { type: string }
        name: { type: string }
        kind: { type: string, enum: [obligation, decision, endorsement] }
        rule: { $ref: "#/components/schemas/Rule" }
        owner: { $ref: "#/components/schemas/Owes" }
        state: { type: string, enum: [waits, open, met, not-asked, returned, with-ladder] }
        waitsFor: { type: array, items: { $ref: "#/components/schemas/Reason" } }
        due: { type: array, items: { $ref: "#/components/schemas/Due" } }
        outcome: { $ref: "#/components/schemas/StepOutcome" }
        place: { type: integer, format: int64, description: The entry that met it. }
        met: { $ref: "#/components/schemas/When" }
        planned: { allOf: [ { $ref: "#/components/schemas/When" } ], description: "The day it is planned for, as last set." }
        silence:
          allOf: [{ $ref: "#/components/schemas/Reason" }]
          description: "Why it counts as answered, though nobody answered in time."
        byAgency:
          type: object
          description: "Where each involved agency owes an answer, what each gave; empty where that is withheld from whoever asks."
          additionalProperties: { type: string }
    StepOutcome:
      type: object
      required: [id, label]
      additionalProperties: false
      properties:
        id: { type: string }
        label: { type: string }
    Owes:
      type: object
      required: [code, name]
      additionalProperties: false
      properties:
        code: { type: string }
        name: { type: string }
    Due:
      type: object
      required: [review, step, stepName, rule, owes, target, state, says, anchorPlace]
      additionalProperties: false
      properties:
        review: { type: string, description: Empty for a duty of the case itself. }
        step: { type: string }
        stepName: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
        owes: { $ref: "#/components/schemas/Owes" }
        target: { type: boolean, description: "An aim, not a limit." }
        state: { type: string, enum: [not-yet-running, open, overdue, met, met-late, missed, no-longer-asked] }
        says: { type: string, description: "The whole in words, also when there is no date yet." }
        day: { type: string, format: date, description: The last day on which it is in time. }
        dueBefore: { type: string, format: date-time, description: The first instant that is too late. }
        reckoning: { $ref: "#/components/schemas/Reckoning" }
        opens: { $ref: "#/components/schemas/Reckoning" }
        anchorPlace: { type: integer, format: int64, description: "The entry it is counted from, 0 for none." }
        extendedFrom: { type: string, format: date }
        nobody: { type: string, description: "That there is nobody to do it, where that is so: nobody holds the post that owes it." }
    Reckoning:
      type: object
      description: "How a date was counted, in words and as data."
      required: [words, from, limit, day, tooLateFrom, skipped, provisional, assumed, calendar]
      additionalProperties: false
      properties:
        words: { type: string, example: "4 February 2026: 15 working days after 14 January 2026 (counted as day 0), not counting weekends" }
        from: { $ref: "#/components/schemas/When" }
        limit:
          type: string
          description: >
            The amount in words. From the description of 2026-12-23 on it is followed by
            "(counting days on which the office is closed)" where that applies.
          example: 15 working days
        day: { type: string, format: date }
        tooLateFrom: { type: string, format: date-time }
        skipped: { type: array, items: { $ref: "#/components/schemas/SkippedDay" } }
        provisional: { type: boolean, description: Bank holidays are not yet published so far ahead. }
        assumed: { type: boolean, description: "The hour is not known, so hours count from the start of the day." }
        calendar: { $ref: "#/components/schemas/CalendarVersion" }
    SkippedDay:
      type: object
      required: [day, why]
      additionalProperties: false
      properties:
        day: { type: string, format: date }
        why: { type: string, example: Good Friday }
    CalendarVersion:
      type: object
      required: [name, version]
      additionalProperties: false
      properties:
        name: { type: string }
        version: { type: integer }
    Offer:
      type: object
      required: [act, step, label, open, refused, options, asks]
      additionalProperties: false
      properties:
        act: { type: string, enum: [do, plan-meeting, plan-day, decide, endorse, extend, raise-disagreement, escalate-disagreement, settle-disagreement] }
        step: { type: string }
        label: { type: string }
        open: { type: boolean, description: Whether nothing refuses it. }
        refused: { type: array, items: { $ref: "#/components/schemas/Reason" } }
        options: { type: array, items: { $ref: "#/components/schemas/OfferChoice" } }
        asks: { type: array, items: { $ref: "#/components/schemas/Ask" } }
    OfferChoice:
      type: object
      required: [id, label, open, refused]
      additionalProperties: false
      properties:
        id: { type: string }
        label: { type: string }
        open: { type: boolean }
        refused: { type: array, items: { $ref: "#/components/schemas/Reason" } }
        note: { type: string }
    Ask:
      type: object
      required: [id, label, kind, options, open, parts, personal, onlyFor]
      additionalProperties: false
      properties:
        id: { type: string }
        label: { type: string }
        hint: { type: string }
        kind: { type: string, enum: [yes-no, choice, day, moment, number, text, narrative, group, chronology] }
        options: { type: array, items: { $ref: "#/components/schemas/StepOutcome" } }
        none: { type: string, description: "What an explicit none is called. Without it none is not an answer." }
        open: { type: boolean, description: "A bare yes or no is refused." }
        parts:
          type: array
          description: What is asked of each entry of a group.
          items: { $ref: "#/components/schemas/AskPart" }
        personal: { type: boolean, description: "Kept apart, so that it can be lawfully erased." }
        onlyFor: { type: array, items: { type: string }, description: "The options it belongs to; empty means all." }
        rule: { $ref: "#/components/schemas/Rule" }
    AskPart:
      type: object
      required: [id, label, kind, options, open, needed]
      additionalProperties: false
      properties:
        id: { type: string }
        label: { type: string }
        hint: { type: string }
        kind: { type: string, enum: [yes-no, choice, day, moment, number, text, narrative, group, chronology] }
        options: { type: array, items: { $ref: "#/components/schemas/StepOutcome" } }
        none: { type: string }
        open: { type: boolean, description: "A bare yes or no is refused." }
        needed: { type: boolean, description: "Each entry must answer it, be it that it is not known." }
    FindingToSee:
      type: object
      description: "Something to look at again, with the entry it speaks of."
      required: [place, reason]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64 }
        reason: { $ref: "#/components/schemas/Reason" }
    MeetingLink:
      type: object
      required: [body, bodyName, meeting, item, review, step, startsAt]
      additionalProperties: false
      properties:
        body: { type: string }
        bodyName: { type: string }
        meeting: { type: string }
        item: { type: string }
        review: { type: string }
        step: { type: string }
        startsAt: { $ref: "#/components/schemas/When" }
    Journal:
      type: object
      required: [reference, chain, entries]
      additionalProperties: false
      properties:
        reference: { type: string }
        chain: { $ref: "#/components/schemas/ChainCheck" }
        entries: { type: array, items: { $ref: "#/components/schemas/Entry" } }
    SignedHeads:
      type: object
      required: [heads]
      additionalProperties: false
      properties:
        heads: { type: array, items: { $ref: "#/components/schemas/SignedHead" } }
    SignedHead:
      type: object
      required: [counter, made, leaves, entries, block]
      additionalProperties: false
      properties:
        counter: { type: integer, format: int64 }
        made: { type: string, format: date-time }
        leaves: { type: integer, format: int64, description: "How many journals and published texts it holds." }
        entries: { type: integer, format: int64, description: "How many entries the journals have together." }
        block: { type: string, description: "The text that is signed, with its signature, as it stands in a file of heads." }
    SigningKeys:
      type: object
      required: [signsNow, keys]
      additionalProperties: false
      properties:
        signsNow: { type: string, description: "The id of the key that signs now." }
        keys: { type: array, items: { $ref: "#/components/schemas/SigningKey" } }
    SigningKey:
      type: object
      required: [id, algorithm, encoded]
      additionalProperties: false
      properties:
        id: { type: string, description: "The first sixteen hexadecimal digits of SHA-256 over the key." }
        algorithm: { type: string, enum: [Ed25519] }
        encoded: { type: string, description: "X.509 SubjectPublicKeyInfo in Base64." }
    Readings:
      type: object
      required: [readings, page, pages, total]
      additionalProperties: false
      properties:
        readings: { type: array, items: { $ref: "#/components/schemas/ReadingRow" } }
        page: { type: integer }
        pages: { type: integer }
        total: { type: integer, format: int64 }
    ReadingRow:
      type: object
      required: [at, name, what, refused]
      additionalProperties: false
      properties:
        at: { type: string, format: date-time }
        name: { type: string, description: "Of whoever it was, or that they hold nothing here." }
        capacity: { type: string, description: "What they held at that time, in words." }
        what: { type: string, enum: [case, timeline, history, paper, file, entry, journal, meeting, export, proof, comparison, readings, access, people, sample, search, subject-access, actions] }
        part: { type: string, description: "Which part of it: what the framework calls the paper, or the entry that attached the file. Left out for the whole." }
        refused: { type: boolean, description: Whether it was not shown to them. }
    AgencyReturn:
      type: object
      required: [reference, review, step, name, agency, agencyName, answers, asks, readers, saved, agreedFirst, colleagues]
      additionalProperties: false
      properties:
        reference: { type: string }
        review: { type: string }
        step: { type: string }
        name: { type: string, description: What the step is called. }
        agency: { type: string }
        agencyName: { type: string }
        answers: { type: array, description: "How it may be answered. Empty: it is answered or not.", items: { $ref: "#/components/schemas/StepOutcome" } }
        asks: { type: array, items: { $ref: "#/components/schemas/Ask" } }
        readers: { type: array, description: The roles and bodies that will be able to read the return once it is sent., items: { type: string } }
        words: { type: string, description: What the business unit adds. }
        saved: { type: array, description: What is saved and not sent., items: { $ref: "#/components/schemas/SavedAnswer" } }
        sent: { $ref: "#/components/schemas/SentReturn" }
        agreedFirst: { type: boolean, description: "Whether a manager of the agency, who did not write it, has to agree before it is sent." }
        colleagues: { type: array, description: Who can be asked to agree., items: { $ref: "#/components/schemas/Colleague" } }
        word: { $ref: "#/components/schemas/ManagersWord" }
    Actions:
      type: object
      required: [actions, page, pages, total]
      additionalProperties: false
      properties:
        actions: { type: array, items: { $ref: "#/components/schemas/Action" } }
        page: { type: integer }
        pages: { type: integer }
        total: { type: integer, format: int64 }
    Action:
      type: object
      required: [reference, action, what, review, agency, agencyName, by, state, reports, evidence, said]
      additionalProperties: false
      properties:
        reference: { type: string }
        action: { type: string, description: Its id in the case. }
        what: { description: "What is to be done, as in the facts of a case." }
        recommendation: { type: string, description: "The one that it answers, where the case opens." }
        review: { type: string }
        agency: { type: string }
        agencyName: { type: string }
        person: { type: string, description: "Who of the agency does it. Left out: the agency says who." }
        by: { type: string, format: date, description: The last day. }
        state: { type: string, enum: [agreed, under-way, done, cannot, accepted, given-up], description: "`done` and `cannot` wait for the business unit." }
        reports: { type: boolean, description: Whether the signed-in person may say how far it has come. }
        evidence: { type: array, items: { type: string }, description: "What the files are called that are attached to it, as to a step of its review." }
        said: { type: array, items: { $ref: "#/components/schemas/ActionSaid" } }
    ActionSaid:
      type: object
      required: [place, when, by, came]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, description: Its entry. }
        when: { type: string }
        by: { type: string }
        came: { type: string, enum: [agreed, under-way, done, cannot, accepted, given-up], description: What the action came to by it. }
        text: { description: "As in the facts of a case." }
    Colleague:
      type: object
      required: [person, name]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
    ManagersWord:
      type: object
      description: Who was asked to agree.
      required: [writer, manager, at, theirs]
      additionalProperties: false
      properties:
        writer: { type: string }
        manager: { type: string }
        at: { type: string, format: date-time }
        theirs: { type: boolean, description: Whether it is the caller who was asked. }
        answer: { type: string, description: "How the agency is to answer, by its id." }
        handedBack: { type: string, description: "What they said when they handed it back. Left out: it waits for them." }
    SavedAnswer:
      type: object
      required: [id, value, by, at, seen]
      additionalProperties: false
      properties:
        id: { type: string }
        value: { description: "As in the facts of a case." }
        by: { type: string, description: Who wrote it last. }
        at: { type: string, format: date-time }
        seen: { type: integer, description: "How often it has been written: send it back with what replaces it." }
    SentReturn:
      type: object
      required: [place, by, when, answer]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, description: Its entry. }
        by: { type: string }
        when: { type: string }
        answer: { type: string, description: "How the agency answered, in words." }
        read: { type: string, format: date-time, description: "When those who decide read it first. Left out: it may be taken back." }
    Files:
      type: object
      required: [files]
      additionalProperties: false
      properties:
        files: { type: array, items: { $ref: "#/components/schemas/AttachedFile" } }
    AttachedFile:
      type: object
      required: [file, place, state, type, length, by, attached, earlier]
      additionalProperties: false
      properties:
        file: { type: string, description: Its id. }
        place: { type: integer, format: int64, description: "The entry that attached it. It is erased as the answer `file` of that entry." }
        state: { type: string, enum: [opens, being-checked, harmful, erased] }
        name: { type: string, description: "What it is called. Left out once it is erased." }
        type: { type: string, description: "What it is by its own bytes.", example: application/pdf }
        length: { type: integer, format: int64, description: In bytes. }
        sha256: { type: string, description: "Of the file, in hex. Left out once it is erased." }
        review: { type: string, description: "The review of the step that it belongs to. Left out for a case or meeting as a whole." }
        step: { type: string }
        agency: { type: string, description: "Whose it is, where each involved agency answers the step." }
        by: { type: string, description: Who attached it. }
        attached: { type: string, format: date-time }
        earlier: { type: array, description: "The versions before it, the newest first.", items: { $ref: "#/components/schemas/AttachedFile" } }
    Packs:
      type: object
      required: [packs, fresh, mayMake]
      additionalProperties: false
      properties:
        packs: { type: array, items: { $ref: "#/components/schemas/PackLine" } }
        fresh: { type: integer, description: "How many parts have come since the last one. Counted for whoever may make one." }
        mayMake: { type: boolean }
    PackLine:
      type: object
      required: [number, made, by, pages]
      additionalProperties: false
      properties:
        number: { type: integer, description: "1 for the first; those after it are supplements." }
        made: { type: string, format: date-time }
        by: { type: string }
        pages: { type: integer, description: 0 while it is being made. }
    Pack:
      type: object
      required: [number, title, marking, made, pages, parts]
      additionalProperties: false
      properties:
        number: { type: integer }
        title: { type: string }
        marking: { type: string, description: The protective marking of each page. }
        made: { type: string, format: date-time }
        pages: { type: integer, description: 0 while it is being made. }
        pdf: { $ref: "#/components/schemas/PackFile" }
        parts: { type: array, items: { $ref: "#/components/schemas/PackPart" } }
    PackNote:
      type: object
      required: [part]
      additionalProperties: false
      properties:
        part: { type: integer, format: int32, minimum: 1, description: "Which of the pack's `parts`: 1 for the first." }
        text: { type: string, maxLength: 10000, description: "It replaces the note before. Left out, that note is taken away." }
    PackFile:
      type: object
      description: How far the PDF is. Left out until somebody asks for it.
      required: [state, done, parts, percent]
      additionalProperties: false
      properties:
        state: { type: string, enum: [waits, made, failed] }
        done: { type: integer, description: How many parts are ready. }
        parts: { type: integer }
        percent: { type: integer, description: "The share of the work that is done. 0 while the PDF is queued." }
        failure: { type: string, description: "Why it failed, as a message for the user." }
    PackPart:
      type: object
      required: [firstPage, pages, shown, passages]
      additionalProperties: false
      properties:
        firstPage: { type: integer, description: 0 where it is not in the PDF. }
        pages: { type: integer }
        shown: { type: boolean, description: "Whether it is for the caller. Of others nothing is told but their pages." }
        title: { type: string }
        source: { type: string, description: "Whose it is, and of when." }
        reference: { type: string, description: "Of the case. Left out for a part of the meeting itself." }
        file: { type: string, description: "An attached file, by its id. It is had among the files of the case or the meeting." }
        notPrinted: { type: string, description: Why that file is not in the PDF. }
        note: { type: string, description: What the caller noted on it. Nobody else sees it. }
        passages: { type: array, items: { $ref: "#/components/schemas/Passage" } }
    Passage:
      type: object
      description: "A paragraph, a question with its answer, or rows in columns."
      required: [heads, rows, onPages]
      additionalProperties: false
      properties:
        question: { type: string }
        text: { type: string }
        heads: { type: array, description: "The columns, where it has rows.", items: { type: string } }
        rows: { type: array, items: { type: array, items: { type: string } } }
        onPages: { type: array, description: "The page of each row, or of the whole.", items: { type: integer } }
    Refusals:
      type: object
      required: [refusals, page, pages, total]
      additionalProperties: false
      properties:
        refusals: { type: array, items: { $ref: "#/components/schemas/RefusalRow" } }
        page: { type: integer }
        pages: { type: integer }
        total: { type: integer, format: int64 }
    RefusalRow:
      type: object
      required: [at, name, operation, wanted, rules, changedMeanwhile]
      additionalProperties: false
      properties:
        at: { type: string, format: date-time }
        name: { type: string, description: "Of whoever wanted it, or that they hold nothing here." }
        operation: { type: string, description: "What was asked, as entries say it in `do`." }
        wanted: { type: string, description: The same in words. }
        reference: { type: string, description: "Of the case. Left out where it was of none, or does not open for whoever asks." }
        meeting:
          type: object
          required: [body, meeting]
          additionalProperties: false
          properties:
            body: { type: string }
            meeting: { type: string }
        rules:
          type: array
          description: The rules that refused; none where an answer was missing or did not fit the record.
          items:
            type: object
            required: [id]
            additionalProperties: false
            properties:
              id: { type: string }
              says: { type: string, description: As the newest policy that has it. }
        changedMeanwhile: { type: boolean, description: Whether what they had seen had changed meanwhile. }
    ChainCheck:
      type: object
      required: [holds, says]
      additionalProperties: false
      properties:
        holds: { type: boolean }
        says: { type: string }
    Entry:
      type: object
      required: [place, kind, happened, recorded, by, basis, framework, calendar, effective, marks, criteria, what]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64 }
        kind:
          type: string
          enum:
            - case-opened
            - facts-recorded
            - review-opened
            - agencies-named
            - agencies-asked
            - notice-sent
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
            - scrutiny-noted
            - challenge-answered
            - agreed
            - record-answered
            - sitting-called-off
            - case-set-aside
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
            - meeting-called-off
            - meeting-linked
            - meeting-answered
            - minutes-sent
            - minutes-answered
            - meeting-file-attached
            - item-listed
            - arrived
            - departed
            - chair-taken
            - interest-declared
            - item-concluded
            - duty-done
            - person-named
            - person-invited
            - invitation-accepted
            - invitation-withdrawn
            - account-confirmation-requested
            - account-confirmed
            - account-declined
            - how-to-reach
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
        happened: { $ref: "#/components/schemas/When" }
        recorded: { type: string, format: date-time }
        by: { $ref: "#/components/schemas/EntryBy" }
        basis: { type: string, enum: [act, report] }
        framework: { type: integer, description: The version it was judged by. }
        calendar: { type: integer, description: The version of the calendar it was judged by. }
        effective: { type: boolean }
        marks: { type: array, items: { $ref: "#/components/schemas/Mark" } }
        criteria:
          type: object
          description: "Every limb's answer at that moment, by rule id."
          additionalProperties: { $ref: "#/components/schemas/Finding" }
        what:
          type: object
          description: "The parts of what happened, by the names of the journal: ids of steps, options and reviews, and answers. Of a sample of cases, `size`, `population` and `populationHash` are absent where they are not shown to the caller, and so are cases that are not open to them."
          additionalProperties: {}
        previous: { type: string, description: "The hash of the entry before it, in hex." }
        hash: { type: string, description: "Over the hash before it and the bytes as stored, in hex." }
    EntryBy:
      type: object
      required: [person, capacity]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        capacity: { type: string }
    Mark:
      type: object
      required: [kind, says]
      additionalProperties: false
      properties:
        kind: { type: string, enum: [late, breach, overridden, note] }
        rule: { type: string }
        says: { type: string }
    Meetings:
      type: object
      required: [meetings]
      additionalProperties: false
      properties:
        meetings: { type: array, items: { $ref: "#/components/schemas/MeetingRow" } }
    Bodies:
      type: object
      required: [bodies]
      additionalProperties: false
      properties:
        bodies: { type: array, items: { $ref: "#/components/schemas/BodyRow" } }
    BodyRow:
      type: object
      required: [body, name]
      additionalProperties: false
      properties:
        body: { type: string }
        name: { type: string }
    Body:
      type: object
      required: [body, name, day, tag, programme, duties, agenda, names]
      additionalProperties: false
      properties:
        body: { type: string, description: Empty for the duties that stand with no body. }
        name: { type: string }
        day: { type: string, format: date, description: The day it is answered for. }
        tag: { type: string, description: "The ETag, without its quotation marks." }
        programme:
          type: array
          description: "Which of its meetings were held, are set, or are missing."
          items: { $ref: "#/components/schemas/Recurring" }
        duties: { type: array, items: { $ref: "#/components/schemas/StandingDuty" } }
        agenda:
          type: array
          description: "What stands on its agendas, in whichever months."
          items: { $ref: "#/components/schemas/AgendaItem" }
        names: { type: object, additionalProperties: { type: string } }
    Recurring:
      type: object
      description: "One time that something is asked for outside any one review, and how it stands."
      required: [rule, owes, state, by, says]
      additionalProperties: false
      properties:
        rule: { $ref: "#/components/schemas/Rule" }
        owes: { $ref: "#/components/schemas/Owes" }
        state: { type: string, enum: [kept, set, open, overdue, missed, unusual] }
        by: { type: string, format: date, description: The last day on which it is in time. }
        says: { type: string }
    Duties:
      type: object
      required: [duties]
      additionalProperties: false
      properties:
        duties: { type: array, items: { $ref: "#/components/schemas/StandingDuty" } }
    StandingDuty:
      type: object
      required: [duty, name, rule, owner, often, tells, standing, done, mayRecord]
      additionalProperties: false
      properties:
        duty: { type: string }
        name: { type: string }
        body: { type: string, description: The body that it stands with. Absent where it stands with none. }
        rule: { $ref: "#/components/schemas/Rule" }
        owner: { $ref: "#/components/schemas/Owes" }
        often: { type: array, description: "How often it is asked for, in words.", items: { type: string } }
        tells: { type: array, description: To whom what comes of it goes., items: { type: string } }
        standing: { type: array, items: { $ref: "#/components/schemas/Recurring" } }
        done: { type: array, items: { $ref: "#/components/schemas/DutyDone" } }
        mayRecord: { type: boolean, description: Whether whoever asks may record that it was done. }
    DutyDone:
      type: object
      required: [place, happened, by]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, description: Its entry. }
        happened: { $ref: "#/components/schemas/When" }
        by: { type: string }
        note: { type: string, description: What came of it. }
    AgendaItem:
      type: object
      required: [item, name, rule, months, publicity]
      additionalProperties: false
      properties:
        item: { type: string }
        name: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
        months:
          type: array
          description: "The months in whose meetings it stands, from 1; none for every meeting."
          items: { type: integer, minimum: 1, maximum: 12 }
        publicity: { type: string, enum: [public, exempt, not-set], description: Only what is public is shown to the public. }
        because: { type: string, description: Why it is exempt. }
    Attendance:
      type: object
      required: [members]
      additionalProperties: false
      properties:
        members: { type: array, items: { $ref: "#/components/schemas/AttendedRow" } }
    AttendedRow:
      type: object
      required: [person, name, seats, meetings, came, apologies, deputies]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        seats: { type: array, items: { type: string } }
        meetings: { type: integer, description: How many were held while they held a seat. }
        came: { type: integer }
        apologies: { type: integer, description: "To how many they did not come, and had said so." }
        deputies: { type: integer, description: To how many of those they sent a deputy. }
    MinutesEntry:
      description: "What is done with minutes, told apart by `do`."
      oneOf:
        - $ref: "#/components/schemas/WriteMinutes"
        - $ref: "#/components/schemas/SendMinutes"
        - $ref: "#/components/schemas/ConfirmMinutes"
        - $ref: "#/components/schemas/ReturnMinutes"
      discriminator:
        propertyName: do
        mapping:
          write-minutes: "#/components/schemas/WriteMinutes"
          send-minutes: "#/components/schemas/SendMinutes"
          confirm-minutes: "#/components/schemas/ConfirmMinutes"
          return-minutes: "#/components/schemas/ReturnMinutes"
    WriteMinutes:
      description: Write beside what the record says of a part. For the business unit, until they are confirmed; after that it begins the next version.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, part, seen]
          properties:
            do: { type: string, enum: [write-minutes] }
            part: { type: string, maxLength: 200 }
            text: { type: string, maxLength: 20000, description: "All that is to stand there; absent: nothing." }
            seen: { type: string, maxLength: 200, description: "`mark` of the part as it was read. Where a colleague has written since, nothing is recorded, and the answer is 412." }
    SendMinutes:
      description: Send them to be confirmed. For the business unit.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do]
          properties:
            do: { type: string, enum: [send-minutes] }
            chair: { type: string, minLength: 1, maxLength: 80, description: "One of `chairs`; absent: the first." }
    ConfirmMinutes:
      description: Confirm them. For whoever they were sent to.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [confirm-minutes] }
            place: { type: integer, format: int64, minimum: 1, description: "`place` of `sent`, as it was read." }
    ReturnMinutes:
      description: Send them back to be changed. For whoever they were sent to.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place, reason]
          properties:
            do: { type: string, enum: [return-minutes] }
            place: { type: integer, format: int64, minimum: 1 }
            reason: { type: string, maxLength: 20000 }
    WaitingMinutes:
      type: object
      required: [minutes]
      additionalProperties: false
      properties:
        minutes: { type: array, items: { $ref: "#/components/schemas/WaitingMinutesRow" } }
    WaitingMinutesRow:
      type: object
      required: [body, bodyName, meeting, startsAt, back]
      additionalProperties: false
      properties:
        body: { type: string }
        bodyName: { type: string }
        meeting: { type: string }
        startsAt: { $ref: "#/components/schemas/When" }
        back: { type: boolean, description: "Whether they came back to be changed, and do not wait to be confirmed." }
    Minutes:
      type: object
      required: [body, bodyName, meeting, startsAt, version, confirmed, state, parts, leftOut, writes, confirms, chairs]
      additionalProperties: false
      properties:
        body: { type: string }
        bodyName: { type: string }
        meeting: { type: string }
        startsAt: { $ref: "#/components/schemas/When" }
        version: { type: integer, description: 0 while there are none for the signed-in person. }
        confirmed: { type: integer, description: How many versions were confirmed. }
        state: { type: string, enum: [none, draft, sent, confirmed] }
        sent: { $ref: "#/components/schemas/MinutesSending" }
        back: { type: string, description: Why they came back. }
        parts: { type: array, items: { $ref: "#/components/schemas/MinutesPart" } }
        leftOut: { type: integer, description: "How many items are left out, since their cases do not open for the signed-in person." }
        writes: { type: boolean, description: Whether the signed-in person may write in them. }
        confirms: { type: boolean, description: Whether they wait for the signed-in person. }
        chairs: { type: array, description: To whom they may be sent., items: { $ref: "#/components/schemas/MinutesConfirmer" } }
    MinutesSending:
      type: object
      required: [place, at, chair]
      additionalProperties: false
      properties:
        place: { type: integer, format: int64, description: The entry of the body that sent them. }
        at: { type: string, format: date-time }
        chair: { type: string, description: The name of whoever confirms them. }
        confirmed: { type: string, format: date-time }
        hash: { type: string, description: "Of that entry, once they were confirmed, in hex." }
    MinutesConfirmer:
      type: object
      required: [person, name]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
    MinutesPart:
      type: object
      required: [part, title, says, now, text, mark]
      additionalProperties: false
      properties:
        part: { type: string, description: "Its id; of an item of the agenda, that of the item." }
        title: { type: string }
        says: { type: array, description: "What the record says, as it was known when they were sent.", items: { $ref: "#/components/schemas/Passage" } }
        now: { type: array, description: "What it says today, where that is something else.", items: { $ref: "#/components/schemas/Passage" } }
        text: { type: string, description: What the business unit wrote besides. }
        mark: { type: string, description: Of that text. }
    Expected:
      type: object
      required: [person, name, seats, deputies]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        seats: { type: array, items: { type: string } }
        comes: { type: boolean, description: "What they said; absent: nothing yet." }
        deputy: { type: string, description: "Who comes in their place, by person." }
        deputies: { type: array, items: { type: string }, description: "Who may, by person." }
    Meeting:
      type: object
      required: [body, bodyName, meeting, startsAt, mode, tag, present, left, items, agenda, seats, maySit, history, names, expected]
      additionalProperties: false
      properties:
        body: { type: string }
        bodyName: { type: string }
        meeting: { type: string }
        startsAt: { $ref: "#/components/schemas/When" }
        mode: { $ref: "#/components/schemas/Mode" }
        tag: { type: string }
        present: { type: array, items: { $ref: "#/components/schemas/Attendee" } }
        left: { type: array, items: { $ref: "#/components/schemas/Attendee" } }
        chair: { type: string, description: "The person in the chair, if anybody is." }
        items: { type: array, items: { $ref: "#/components/schemas/MeetingItem" } }
        agenda:
          type: array
          description: "What the framework puts on its agenda, beside the cases."
          items: { $ref: "#/components/schemas/AgendaItem" }
        seats: { type: array, items: { $ref: "#/components/schemas/Seat" } }
        maySit: { type: array, items: { $ref: "#/components/schemas/Candidate" } }
        history: { type: array, items: { $ref: "#/components/schemas/Entry" } }
        names: { type: object, additionalProperties: { type: string } }
        joiningLink: { type: string, description: "Where people join it online, for those who are expected or keep its meetings." }
        expected:
          type: array
          description: "Who is expected, and what each has said. Of those who do not keep the meetings of the body themselves alone."
          items: { $ref: "#/components/schemas/Expected" }
    Attendee:
      type: object
      required: [person, name, as, mode]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        agency: { type: string }
        seat: { type: string }
        as: { $ref: "#/components/schemas/AttendanceClass" }
        mode: { $ref: "#/components/schemas/Mode" }
    MeetingItem:
      type: object
      required: [item, reference, title, review, step, stepName, quorum, chair, mayChair, takingPart, withdrawn, invited]
      additionalProperties: false
      properties:
        item: { type: string }
        reference: { type: string }
        title: { type: string }
        review: { type: string }
        step: { type: string }
        stepName: { type: string }
        quorum: { $ref: "#/components/schemas/Quorum" }
        chair: { type: string, description: "Who chairs it, in words." }
        mayChair: { type: array, items: { type: string }, description: "Who of those taking part may chair it, by person." }
        underChair:
          description: What stands against deciding it under the person in the chair.
          allOf: [{ $ref: "#/components/schemas/Reason" }]
        takingPart: { type: array, items: { $ref: "#/components/schemas/Attendee" } }
        withdrawn: { type: integer, description: How many stand aside because of an interest. }
        concluded: { type: string }
        invited: { type: array, items: { type: string }, description: "Who is invited to it, by person." }
    Quorum:
      type: object
      required: [state, says, needs, notCounted]
      additionalProperties: false
      properties:
        state: { type: string, enum: [quorate, not-quorate, not-set] }
        says: { type: string }
        needs: { type: array, items: { $ref: "#/components/schemas/QuorumNeed" } }
        notCounted: { type: array, items: { $ref: "#/components/schemas/NotCounted" } }
    QuorumNeed:
      type: object
      required: [label, needed, here, met, metBy, says]
      additionalProperties: false
      properties:
        label: { type: string }
        needed: { type: integer }
        here: { type: integer }
        met: { type: boolean }
        metBy: { type: array, items: { type: string } }
        says: { type: string }
    NotCounted:
      type: object
      required: [attendee, says]
      additionalProperties: false
      properties:
        attendee: { $ref: "#/components/schemas/Attendee" }
        says: { type: string }
    Seat:
      type: object
      required: [id, name, places, deputyAllowed, counts, votes]
      additionalProperties: false
      properties:
        id: { type: string }
        name: { type: string }
        agency: { type: string }
        places: { type: integer }
        deputyAllowed: { type: boolean }
        counts: { type: boolean, description: Whether it counts towards quorum. }
        votes: { type: boolean, description: Whether it carries a vote. }
    Candidate:
      type: object
      required: [person, name, agency, seats, capacity]
      additionalProperties: false
      properties:
        person: { type: string }
        name: { type: string }
        agency: { type: string }
        seats: { type: array, items: { type: string } }
        capacity: { type: string }

    PeopleEntry:
      description: One form for each thing that may be recorded about people, told apart by `do`.
      oneOf:
        - $ref: "#/components/schemas/NamePerson"
        - $ref: "#/components/schemas/InvitePerson"
        - $ref: "#/components/schemas/InviteAgain"
        - $ref: "#/components/schemas/WithdrawInvitation"
        - $ref: "#/components/schemas/ConfirmAccount"
        - $ref: "#/components/schemas/DeclineAccount"
        - $ref: "#/components/schemas/SayHowToReach"
        - $ref: "#/components/schemas/Appoint"
        - $ref: "#/components/schemas/EndAppointment"
        - $ref: "#/components/schemas/WithdrawAppointment"
        - $ref: "#/components/schemas/Erase"
      discriminator:
        propertyName: do
        mapping:
          name-person: "#/components/schemas/NamePerson"
          invite-person: "#/components/schemas/InvitePerson"
          invite-again: "#/components/schemas/InviteAgain"
          withdraw-invitation: "#/components/schemas/WithdrawInvitation"
          confirm-account: "#/components/schemas/ConfirmAccount"
          decline-account: "#/components/schemas/DeclineAccount"
          say-how-to-reach: "#/components/schemas/SayHowToReach"
          appoint: "#/components/schemas/Appoint"
          end-appointment: "#/components/schemas/EndAppointment"
          withdraw-appointment: "#/components/schemas/WithdrawAppointment"
          erase: "#/components/schemas/Erase"
    NamePerson:
      description: A person is known here from now on, or goes by another name.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, name]
          properties:
            do: { type: string, enum: [name-person] }
            person: { type: string, minLength: 1, maxLength: 80, description: "What the sign-in calls them, which is `sub` of the token." }
            name: { type: string, maxLength: 200 }
            address: { type: string, maxLength: 200, description: "Their work email address. Left out, it stays as it was." }
    InvitePerson:
      description: |
        Somebody who is not known here is invited by mail, with a link that works once and binds the account
        that they sign in with. Once they have come in they hold what is said here, as with `appoint`. Where
        the service sends no mail, `link` of the answer is to be handed over.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, address, name, agency, kind, from]
          properties:
            do: { type: string, enum: [invite-person] }
            address: { type: string, maxLength: 200, description: Their work email address. Nobody else here has it. }
            name: { type: string, maxLength: 200 }
            telephone: { type: string, maxLength: 200 }
            agency: { type: string, maxLength: 200, description: The agency they act for in it. }
            kind: { $ref: "#/components/schemas/HoldingKind" }
            post: { type: string, maxLength: 200 }
            body: { type: string, maxLength: 200 }
            seat: { type: string, maxLength: 200 }
            from: { $ref: "#/components/schemas/GivenDay" }
            until: { $ref: "#/components/schemas/GivenDay" }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    InviteAgain:
      description: Somebody who has not come in gets another link, which ends the one before.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [invite-again] }
            person: { type: string, minLength: 1, maxLength: 80, description: As `listPeople` names them. }
    WithdrawInvitation:
      description: Somebody who has not come in is invited no longer, and what was appointed for them falls away.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [withdraw-invitation] }
            person: { type: string, minLength: 1, maxLength: 80, description: As `listPeople` names them. }
    ConfirmAccount:
      description: |
        The business unit confirms that a waiting account belongs to the invited person. The account has their roles
        from then on. You cannot confirm your own account, or one with your email address.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, request]
          properties:
            do: { type: string, enum: [confirm-account] }
            request: { type: integer, format: int64, minimum: 1, description: From `accountsToConfirm` in `listPeople`. }
    DeclineAccount:
      description: |
        The business unit declines a waiting account. The link that it used stops working and a new one is emailed to the
        invited address. If the service sends no email, hand over `link` from the response.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, request]
          properties:
            do: { type: string, enum: [decline-account] }
            request: { type: integer, format: int64, minimum: 1, description: From `accountsToConfirm` in `listPeople`. }
    SayHowToReach:
      description: |
        How somebody is reached: everybody says it of themself, the business unit of all. What is left out is so
        no more. `from` and `until` go with `coveredBy`. Whoever covers gets the mails of that time about cases that
        open for them too.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person]
          properties:
            do: { type: string, enum: [say-how-to-reach] }
            person: { type: string, minLength: 1, maxLength: 80 }
            telephone: { type: string, maxLength: 200 }
            coveredBy: { type: string, maxLength: 80 }
            from: { $ref: "#/components/schemas/GivenDay" }
            until: { $ref: "#/components/schemas/GivenDay" }
    Appoint:
      description: |
        A person is to hold something. `post` goes with `kind` `post`; `body` and `seat` with `seat`
        and `deputy`. A first day that has passed is recorded as late; one to come has its effect then.
        `until` is the last day, still held on it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, person, agency, kind, from]
          properties:
            do: { type: string, enum: [appoint] }
            person: { type: string, minLength: 1, maxLength: 80 }
            agency: { type: string, maxLength: 200, description: The agency they act for in it. }
            kind: { $ref: "#/components/schemas/HoldingKind" }
            post: { type: string, maxLength: 200 }
            body: { type: string, maxLength: 200 }
            seat: { type: string, maxLength: 200 }
            from: { $ref: "#/components/schemas/GivenDay" }
            until: { $ref: "#/components/schemas/GivenDay" }
            answers: { $ref: "#/components/schemas/AnswerMap" }
    EndAppointment:
      description: |
        An appointment ends. Without `until` it ends at once: from that moment the person may do
        nothing more by it, whatever token they hold, though it counts for the day. With it, that is
        the last day, still held on it.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, appointment, because]
          properties:
            do: { type: string, enum: [end-appointment] }
            appointment: { type: string, maxLength: 200 }
            until: { $ref: "#/components/schemas/GivenDay" }
            because: { $ref: "#/components/schemas/EndedBecause" }
            reason: { type: string, maxLength: 20000 }
    WithdrawAppointment:
      description: |
        Take back an appointment that should never have been made, or the end of one, by the place
        of its entry. Nobody held what is withdrawn. Needs `If-Match`.
      allOf:
        - $ref: "#/components/schemas/Terms"
        - type: object
          required: [do, place]
          properties:
            do: { type: string, enum: [withdraw-appointment] }
            place: { type: integer, format: int64, minimum: 1 }
            reason: { type: string, maxLength: 20000 }
    HoldingKind:
      type: string
      enum: [post, seat, deputy, agency]
    EndedBecause:
      type: string
      enum: [left, moved, term-over, stood-down, removed, other]
    People:
      type: object
      required: [day, tag, manages, people, vacancies, unheld, dueWithNobody]
      additionalProperties: false
      properties:
        day: { type: string, format: date, description: The day they are told of. }
        tag: { type: string }
        manages: { type: boolean, description: Whether the caller may add people and appoint. }
        people: { type: array, items: { $ref: "#/components/schemas/Person" } }
        vacancies: { type: array, items: { $ref: "#/components/schemas/Vacancy" } }
        unheld: { type: array, items: { $ref: "#/components/schemas/UnheldPost" }, description: Posts that agencies lack where each is to have one. }
        dueWithNobody: { type: array, items: { $ref: "#/components/schemas/DueWithNobody" }, description: "What is due now in the cases that open for the caller, and has nobody to do it." }
        link: { $ref: "#/components/schemas/HandedLink" }
    HandedLink:
      type: object
      description: The link of whoever was just invited, where the service sends no mail. It is answered once.
      required: [address, until]
      additionalProperties: false
      properties:
        address: { type: string, description: For the person alone. It works once. }
        until: { type: string, format: date-time }
    DueWithNobody:
      type: object
      description: Something due that nobody is there to do.
      required: [reference, stepName, rule, owesName, dueBefore, says]
      additionalProperties: false
      properties:
        reference: { type: string, description: The case. Empty for what comes round outside any. }
        stepName: { type: string }
        rule: { type: string }
        owesName: { type: string }
        dueBefore: { type: string, format: date-time, description: The first instant that is too late. }
        says: { type: string, description: Why there is nobody. }
    Person:
      type: object
      required: [person, name, appointments]
      additionalProperties: false
      properties:
        person: { type: string, description: "What the sign-in calls them. Until they have come in, an id of their own." }
        name: { type: string }
        address: { type: string, description: "Their work email address, for whoever may add people." }
        telephone: { type: string, description: "For whoever may add people, and for themself." }
        cover: { $ref: "#/components/schemas/PersonCover" }
        invited: { $ref: "#/components/schemas/PersonInvitation" }
        appointments: { type: array, items: { $ref: "#/components/schemas/Appointment" } }
    PersonCover:
      type: object
      description: Who covers for them, from the first to the last day.
      required: [person, from, until]
      additionalProperties: false
      properties:
        person: { type: string }
        from: { type: string, format: date }
        until: { type: string, format: date }
    PersonInvitation:
      type: object
      description: "They were invited and have not come in, so they hold nothing. For whoever may add people."
      required: [since, until, accountsToConfirm]
      additionalProperties: false
      properties:
        since: { type: string, format: date-time }
        until: { type: string, format: date-time, description: When their link ends. }
        accountsToConfirm: { type: array, items: { $ref: "#/components/schemas/AccountToConfirm" }, description: Oldest first. }
    AccountToConfirm:
      type: object
      description: An account that used the link and is not verified for the invited address. It has no access unless it is confirmed.
      required: [request, account, addressVerified, requested]
      additionalProperties: false
      properties:
        request: { type: integer, format: int64, description: Identifies it in `confirm-account` and `decline-account`. }
        account: { type: string, description: The `sub` of its token. }
        name: { type: string, description: "The name on the account, which its holder may have chosen. Absent if not provided, or erased." }
        address: { type: string, description: "The account's email address. Absent if not provided, or erased." }
        addressVerified: { type: boolean, description: Whether the identity provider had verified that address. }
        requested: { type: string, format: date-time }
    Appointment:
      type: object
      required: [appointment, place, kind, agency, says, from, state]
      additionalProperties: false
      properties:
        appointment: { type: string }
        place: { type: integer, format: int64, description: Of the entry that made it. }
        kind: { $ref: "#/components/schemas/HoldingKind" }
        agency: { type: string }
        post: { type: string }
        body: { type: string }
        seat: { type: string }
        says: { type: string, description: "What is held, in words." }
        from: { type: string, format: date }
        until: { type: string, format: date, description: "The last day, still held on it." }
        left: { type: string, format: date-time, description: From when it gave nothing more on its last day. }
        state: { type: string, enum: [planned, held, ended] }
        because: { $ref: "#/components/schemas/EndedBecause" }
        endPlace: { type: integer, format: int64, description: Of the entry that ended it early. }
    Vacancy:
      type: object
      required: [body, seat, kind, places, says]
      additionalProperties: false
      properties:
        body: { type: string }
        seat: { type: string }
        kind: { type: string, enum: [post, place, deputy] }
        places: { type: integer }
        says: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
    UnheldPost:
      type: object
      required: [post, agency, says]
      additionalProperties: false
      properties:
        post: { type: string }
        agency: { type: string }
        says: { type: string }
        rule: { $ref: "#/components/schemas/Rule" }
    PeopleJournal:
      type: object
      required: [chain, entries]
      additionalProperties: false
      properties:
        chain: { $ref: "#/components/schemas/ChainCheck" }
        entries: { type: array, items: { $ref: "#/components/schemas/Entry" } }

    Problem:
      type: object
      description: A problem as RFC 9457 has it, with every reason.
      required: [type, title, status, detail, reasons]
      properties:
        type: { type: string, format: uri-reference, example: /api/problems/refused }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        reasons: { type: array, items: { $ref: "#/components/schemas/Reason" } }
        incident: { type: string, description: "The number under which a failure of this service was logged: the `X-Request-Id` of the answer." }
    CaseChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/CaseFile" }
    MeetingChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/Meeting" }
    PeopleChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/People" }
    DraftChangedProblem:
      allOf:
        - $ref: "#/components/schemas/Problem"
        - type: object
          required: [current]
          properties:
            current: { $ref: "#/components/schemas/Draft" }
    Reason:
      type: object
      required: [says, kind]
      additionalProperties: false
      properties:
        says: { type: string, description: "What is wrong, in words." }
        kind: { type: string, enum: [rule, authority, integrity, input, stale] }
        remedy: { type: string, description: What to do next. }
        rule: { $ref: "#/components/schemas/Rule" }
        field: { type: string, description: The field of the request it speaks of. }
    Rule:
      type: object
      required: [id, says, level, cites]
      additionalProperties: false
      properties:
        id: { type: string }
        says: { type: string }
        level: { type: string, enum: [refuse, refuse-unless-reason, warn, remind, inform] }
        cites: { $ref: "#/components/schemas/Citation" }
        assumed: { type: string, description: "The reading taken where the document is unclear, for the partnership to confirm." }
        setAsideBy:
          type: array
          minItems: 1
          description: The posts whose holders alone may go past it with a reason. Left out where whoever acts may.
          items: { type: string }
    Citation:
      type: object
      required: [document, section]
      additionalProperties: false
      properties:
        document: { type: string }
        section: { type: string }
